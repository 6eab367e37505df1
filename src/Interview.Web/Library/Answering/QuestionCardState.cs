using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Questions.Runs;

namespace Interview.Web.Library.Answering;

/// <summary>What the question screen shows and offers.</summary>
/// <param name="Item">The question, with its tries and hints so far.</param>
/// <param name="IsExam">Whether help and feedback are withheld.</param>
/// <param name="HasCompared">Whether the learner asked to compare their text with the model answer.</param>
public sealed record QuestionCardState(SessionItem Item, bool IsExam = false, bool HasCompared = false)
{
    /// <summary>Whether the session is over. A review opens on the first try, which is the one that counted.</summary>
    public bool IsReview { get; private init; }

    /// <summary>Whether the page is saved for use without a connection.</summary>
    public bool IsOffline { get; init; }

    /// <summary>Who is answering, or null if they have no cookie yet. Only they can ask a model about it.</summary>
    public Guid? Learner { get; init; }

    public Question Question => Item.Question;

    public bool IsRevealed => !IsExam && Item.IsSettled;

    public bool IsComparing => Question is OpenQuestion && (HasCompared || IsRevealed);

    public bool CanCheck => !IsExam && !Item.IsSettled && Item.CanBeAnswered;

    /// <summary>Whether the server learns which options are selected only when they're checked.</summary>
    public bool IsSelectedInBrowser =>
        CanCheck && (Question is ChoiceQuestion or FixQuestion || OptionPositions.ListOptions(Item).Count > 0);

    public bool CanReveal => CanCheck && !IsComparing;

    public bool HasHint => CanReveal && QuizHints.HasMore(Item);

    /// <summary>Whether the screen has a place for runs. Only races work offline, since they need no script.</summary>
    public bool HasRuns => !IsExam && AnswerTab.CanRun(Question) && (!IsOffline || IsRace);

    /// <summary>Whether the answer comes with a guide's drawing. A run takes its place.</summary>
    public bool HasDrawing => !IsExam && !IsOffline && !HasRuns && Question.Drawing is not null;

    /// <summary>The canonical responses that have been graded, oldest first.</summary>
    public ImmutableArray<string> Tries =>
        !IsExam && Item.Answer is { } last ? Item.EarlierTries.Add(last.Response) : [];

    /// <summary>The index of the try that the screen opens on, or -1 if there's none.</summary>
    public int OpenTry
    {
        get
        {
            var tryCount = Tries.Length;
            if (tryCount == 0)
            {
                return -1;
            }

            return IsReview ? 0 : tryCount - 1;
        }
    }

    /// <summary>Whether the screen opens on the correct answer, because the learner asked to see it.</summary>
    public bool OpensOnAnswer
    {
        get
        {
            if (!IsRevealed)
            {
                return false;
            }

            if (Item.Answer is not { } last)
            {
                return true;
            }

            return !IsReview && !Item.IsSingleTry && TryRules.AllowsRetry(Question, last.Response, last.Try);
        }
    }

    /// <summary>The answer that the inputs open with, in their format.</summary>
    public string InputValue
    {
        get
        {
            if (Item.Answer is not { } last)
            {
                return "";
            }

            var response = IsReview ? Tries[0] : last.Response;
            return OptionPositions.FromResponse(Question, Item.OptionOrder, response);
        }
    }

    /// <summary>The comma-separated indexes of the rubric points that a written answer was graded with.</summary>
    public string CheckedPoints => Item is { Question: OpenQuestion open, Answer: { } answer }
        ? string.Join(',', open.Found(answer.Response))
        : "";

    /// <summary>The position of the option that a hint has ruled out, if any.</summary>
    public int? RuledOut => CanCheck ? QuizHints.FindEliminatedOption(Item) : null;

    /// <summary>Whether the question has few enough possible answers to cache the feedback on all of them.</summary>
    internal bool HasFewAnswers => Question is ChoiceQuestion or TrueFalseQuestion;

    /// <summary>Whether the question's run is a race.</summary>
    internal bool IsRace => Question.Run?.Original.Cases[0] is ProgramSetup;

    /// <summary>Creates the item for a question outside a session.</summary>
    internal static SessionItem CreateItem(Question question) =>
        new(
            Index: 0,
            Section: "",
            SectionTitle: "",
            question,
            PracticeOrder.Compute(question),
            IsFlagged: false,
            Answer: null,
            IsSettled: false);

    /// <summary>Creates the state of a finished session's item, whether it was practice or an exam.</summary>
    internal static QuestionCardState ForReview(SessionItem item) =>
        new(item with { IsSettled = true }) { IsReview = true };

    internal string DeselectRuledOut(string draft)
    {
        if (RuledOut is { } index && OptionPositions.IsPicked(draft, index))
        {
            return OptionPositions.Toggle(draft, index);
        }

        return draft;
    }

    /// <summary>Whether a draft is an option that has already failed. Choosing it again only shows its run.</summary>
    internal bool IsTriedOption(string draft) => OptionPositions.ListOptions(Item)
        .Any(option => option.Value == draft && Tries.Contains(option.Response, StringComparer.Ordinal));
}
