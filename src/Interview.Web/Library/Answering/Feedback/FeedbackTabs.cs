using Interview.Data.Sessions;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Web.Library.Answering.Feedback;

/// <summary>Chooses the feedback that a learner may see: their own tries, and all answers after the last one.</summary>
internal sealed class FeedbackTabs(QuestionCardState card)
{
    private Question Question => card.Question;

    /// <summary>
    /// Lists one tab per option that has feedback. A question without options gets one tab per answer that has its own
    /// run, or else a single tab.
    /// </summary>
    public List<FeedbackTab> ListAll()
    {
        var options = MarkedOption.ListAll(card);
        if (options.Count > 0)
        {
            return ListForOptions(options.FindAll(option => option.Tab is not null));
        }

        var runs = ListRuns([.. card.Tries]);
        var hasRunPerAnswer = runs.Any(run => run.Response is not null);
        if (!hasRunPerAnswer)
        {
            var tab = CreateForAnswer(runs is [var first, ..] ? first : null);
            var isCorrectedInPlace = !card.IsOffline && Question is OrderQuestion or MatchQuestion or ClozeQuestion;
            return [isCorrectedInPlace ? tab with { ShowsAnswer = false, Remarks = [] } : tab];
        }

        return [.. runs.Where(run => card.IsRevealed || run.Try == card.OpenTry).Select(CreateForRun)];
    }

    private IReadOnlyList<AnswerTab> ListRuns(List<string> responses) =>
        card.HasRuns && !responses.Exists(IsOutdated) ? AnswerTab.ListAll(Question, responses) : [];

    /// <summary>Whether a stored answer is a run of a scenario that has been corrected since.</summary>
    private bool IsOutdated(string response) => Question is DrillQuestion && Question.Read(response).Response is null;

    private List<FeedbackTab> ListForOptions(List<MarkedOption> options)
    {
        var runs = ListRuns(options.ConvertAll(option => option.Option.Response));

        // If the correct option can't run either, an option without a run shows the question's own picture.
        var hasCorrectRun = runs.Any(run => run is { IsCorrect: true, Run: not null });
        if (card.IsRevealed && runs.Count > 0 && !hasCorrectRun && AnswerTab.FindIllustration(Question) is { } own)
        {
            runs = [.. runs.Where(run => run.Run is not null), own];
        }

        return [.. options.OrderBy(option => option.Tab).Select(option => CreateForOption(option, runs))];
    }

    private FeedbackTab CreateForOption(MarkedOption option, IReadOnlyList<AnswerTab> runs)
    {
        var grade = Question.GradeAnswer(option.Option.Response);
        var run = runs.FirstOrDefault(run => run.Response is null || run.Response == option.Option.Response);
        var hasOwnReason = grade.Remarks.Any(remark => remark.Feedback.Plain.Length > 0);
        var wasChosen = option.Try >= 0;
        var isMiss = wasChosen && !option.IsRight;
        var hasRoomForWhy = wasChosen && run is null && !card.HasDrawing;
        var tab = new FeedbackTab(option.Tab!.Value, GetVerdict(option))
        {
            // After the last try, an option is always selected and opens its own tab, so no tab is the default.
            IsDefault = option.IsDefault && !card.IsRevealed,
            Run = run,
            IsChosen = wasChosen,
            IsCorrectOption = option.IsRight,
            Findings = grade.Findings,
            Remarks = grade.Remarks,
            RepeatsAnswer = card.IsRevealed && isMiss && Question is SingleChoiceQuestion,
            ShowsWhy = card.IsRevealed && (option.IsRight || hasRoomForWhy || !hasOwnReason),
        };
        return DrillFeedback.Rearrange(tab, card, option.Option.Response);
    }

    private AnswerVerdict GetVerdict(MarkedOption option)
    {
        if (Question is MultipleChoiceQuestion && card.OpenTry >= 0)
        {
            return GetVerdict(card.OpenTry);
        }

        if (option.Try >= 0)
        {
            return GetVerdict(option.Try);
        }

        // A drill has one reason for all of its options.
        if (Question is DrillQuestion && !option.IsRight)
        {
            return new AnswerVerdict("Not this one", State: null);
        }

        return new AnswerVerdict(option.IsRight ? "Why this one is right" : "Why this one is wrong", State: null);
    }

    private AnswerVerdict GetVerdict(int tryIndex)
    {
        if (tryIndex < 0)
        {
            return new AnswerVerdict(Question.HasAnswer ? "The correct answer" : "Not answered", State: null);
        }

        var stored = card.Item.Answer!;
        if (stored.IsUndecided)
        {
            return new AnswerVerdict("Undecided", State: null);
        }

        // An outdated run can't be replayed, but only a correct one earned points.
        if (tryIndex == card.Tries.Length - 1 && IsOutdated(stored.Response))
        {
            return AnswerVerdict.Of(Question, score: stored.Score > 0 ? 1 : 0, tryIndex);
        }

        // Code can't be graded on the spot, and neither can a question that's no longer readable.
        var canGrade = Question is not CodeQuestion && card.Item.CanBeAnswered;
        var score = canGrade ? Question.GradeAnswer(card.Tries[tryIndex]).Score : stored.Score;

        // Stored points never change, but earlier releases accepted fewer ways to type a number.
        if (tryIndex == 0 && score >= 1 && card.Item.WasMissed && TypedAnswers.IsTyped(Question))
        {
            return new AnswerVerdict("Correct, but it was scored as a mistake at the time", State: null);
        }

        return AnswerVerdict.Of(Question, score, tryIndex);
    }

    private FeedbackTab CreateForRun(AnswerTab run)
    {
        var grade = run.Grade!;

        // The findings for a partly right answer would hint at the solution.
        var showsFindings = card.IsRevealed || (run.Run is not null && grade.Score == 0);
        var tab = new FeedbackTab(Id: run.Try + 1, GetVerdict(run.Try))
        {
            IsDefault = card.OpensOnAnswer ? run.IsCorrect : run.Try == card.OpenTry,
            Run = run,
            IsChosen = run.Try >= 0,
            Findings = showsFindings ? grade.Findings : [],
            Remarks = grade.Remarks,
            ShowsAnswer = card.IsRevealed && (run.Try < 0 || !run.IsCorrect),
            ShowsWhy = card.IsRevealed && run.IsCorrect,
        };
        return DrillFeedback.Rearrange(tab, card, run.Response);
    }

    private FeedbackTab CreateForAnswer(AnswerTab? run)
    {
        var canGrade = card.OpenTry >= 0 && Question is not CodeQuestion;
        var grade = canGrade ? Question.GradeAnswer(card.Tries[card.OpenTry]) : null;
        var isExact = grade is { Score: >= 1 } && Question is not NumericQuestion;
        var hasOwnSolution = Question is OpenQuestion or CodeQuestion;
        var isAnswerRedundant = isExact || hasOwnSolution;
        var comparesNumbers = canGrade && card.IsRevealed && run is not null;
        var tab = new FeedbackTab(Id: 0, GetVerdict(card.OpenTry))
        {
            IsDefault = true,
            Run = run,
            IsChosen = run?.Try >= 0,
            Findings = card.IsRevealed && grade is not null ? grade.Findings : [],
            Remarks = grade is { Score: < 1 } ? grade.Remarks : [],
            ShowsAnswer = card.IsRevealed && !isAnswerRedundant && card.Item.CanBeAnswered,
            Numbers = comparesNumbers ? NumberComparison.Create(Question, card.Tries[card.OpenTry]) : null,
            ShowsWhy = card.IsRevealed,
        };
        return DrillFeedback.Rearrange(tab, card, canGrade ? card.Tries[card.OpenTry] : null);
    }
}
