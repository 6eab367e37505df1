using Interview.Data.Mocks;
using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Speaking;

/// <summary>Loads a learner's current interview on a topic, and picks the questions that are still to come.</summary>
internal sealed class ShortInterviewLoader(
    QuestionBank bank, DrillPicker picker, ShortInterviews interviews, PlanLogWriter log)
{
    /// <summary>Returns null if the topic has no guide. Ends an interview that has no question left.</summary>
    /// <param name="number">A finished interview to show instead of the current one, if any.</param>
    public async Task<ShortInterviewState?> Load(string slug, DailyPlan? day, int? number = null)
    {
        var guide = bank.Guides.FirstOrDefault(item => item.Topic == slug);
        if (guide is null)
        {
            return null;
        }

        var history = day is null ? [] : await interviews.ListForUser(day.User);
        var saved = FindFinished(history, slug, number) ?? GetCurrent(history, slug, day?.Date);
        var opening = FindOpening(guide, saved, day);
        var state = new ShortInterviewState(bank.FindTopic(slug)!, guide, day, saved)
        {
            Opening = opening,
            Check = await PickCheck(guide, opening, saved, day),
            FollowUp = PickFollowUp(guide, opening, saved),
            Drill = saved.Curveball is null ? null : picker.Find(saved.Curveball),
            Others = [.. history.Where(item => item.Topic == slug && item.FinishedOn is not null && item != saved)],
        };

        // The drill is picked last, because the learner's plan can change until then.
        if (IsOutOfQuestions(state) && saved.Curveball is null)
        {
            var seen = history.Select(item => item.Curveball).OfType<SeenDrill>().ToList();
            state = state with { Drill = await picker.Pick(guide, day!, seen) };
        }

        // A drill that was just picked adds questions, so check again.
        if (IsOutOfQuestions(state))
        {
            await Finish(day!, saved);
        }

        return state;
    }

    private static ShortInterview? FindFinished(IEnumerable<ShortInterview> history, string topic, int? number) =>
        history.FirstOrDefault(item => item.Topic == topic && item.Number == number && item.FinishedOn is not null);

    /// <summary>An interview's summary stays until the end of its day, and then the next one starts.</summary>
    private static ShortInterview GetCurrent(IEnumerable<ShortInterview> history, string topic, DateOnly? today)
    {
        var latest = history.Where(item => item.Topic == topic).MaxBy(item => item.Number) ?? new(topic, 0);
        return latest.FinishedOn < today ? new ShortInterview(topic, latest.Number + 1) : latest;
    }

    private static bool IsOutOfQuestions(ShortInterviewState state) =>
        state.Step == ShortInterviewStep.Summary && state.Saved.FinishedOn is null;

    /// <summary>For sorting: 0 if never answered, or else 1 plus the answers that moved the schedule.</summary>
    private static int CountAnswers(DailyPlan? day, Question question) =>
        day?.Learner.Answers.Questions.GetValueOrDefault(question.Id) is { } history ? history.Reviews + 1 : 0;

    /// <summary>
    /// An opening question that the guide doesn't name describes its own system, so the guide's checks and follow-ups
    /// don't fit it.
    /// </summary>
    private static bool StandsAlone(Guide guide, OpenQuestion? opening) =>
        opening is not null && guide.Interview is null;

    private static GuidePassage? PickFollowUp(Guide guide, OpenQuestion? opening, ShortInterview interview)
    {
        var followUps = guide.Passages.SelectMany(passage => passage.FollowUps).ToList();

        // Signing in can change an interview's number, but not a question that it has already asked.
        if (interview.Find(ShortInterviewStep.FollowUp) is { } asked)
        {
            return followUps.Find(followUp => followUp.Heading == asked.Subject);
        }

        if (followUps.Count == 0 || StandsAlone(guide, opening))
        {
            return null;
        }

        return followUps[interview.Number % followUps.Count];
    }

    /// <summary>Returns null if the learner is just asked to explain the topic.</summary>
    private OpenQuestion? FindOpening(Guide guide, ShortInterview interview, DailyPlan? day)
    {
        var id = interview.Find(ShortInterviewStep.Opening)?.Subject ?? guide.Interview?.Opening;
        if (id is not null)
        {
            return bank.Find(id) as OpenQuestion;
        }

        return bank.Questions.OfType<OpenQuestion>()
            .Where(question => question.Topic == guide.Topic)
            .MinBy(question => (CountAnswers(day, question), question.IsBackground, question.Level));
    }

    private async Task<Question?> PickCheck(
        Guide guide, OpenQuestion? opening, ShortInterview interview, DailyPlan? day)
    {
        if (interview.Find(ShortInterviewStep.Check) is { } asked)
        {
            return await interviews.FindAskedQuestion(asked.Subject);
        }

        // Prefer the least answered question, then one that isn't background, then one with a run, then the shortest.
        return ListChecks(guide, opening)
            .Where(item => item is ChoiceQuestion or NumericQuestion or TrueFalseQuestion)
            .MinBy(item => (CountAnswers(day, item), item.IsBackground, item.Run is null, item.Prompt.Plain.Length));
    }

    private IEnumerable<Question> ListChecks(Guide guide, OpenQuestion? opening)
    {
        if (guide.Interview is { } interview)
        {
            return interview.Checks.Select(bank.Find).OfType<Question>();
        }

        // A long guide's follow-ups are about its example, and any other question would bring in a second system.
        if (guide.IsLong || StandsAlone(guide, opening))
        {
            return [];
        }

        return bank.Questions.Where(question => question.Topic == guide.Topic);
    }

    /// <summary>Writes to the plan first, so that the next load repeats both writes if either one fails.</summary>
    private async Task Finish(DailyPlan day, ShortInterview interview)
    {
        if (day.Plan is not null)
        {
            await log.RecordActivity(day, StudyActionKind.Interviewed, interview.Topic);
            if (interview.Answers.Any(answer => answer.IsMissed))
            {
                await log.RecordActivity(day, StudyActionKind.MissedInterview, interview.Topic);
            }
        }

        await interviews.TrySave(day.User, interview with { FinishedOn = day.Date });
    }
}
