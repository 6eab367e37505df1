using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Speaking;

/// <summary>Chooses a short mock's drill from those that its guide names.</summary>
internal sealed class DrillPicker(QuestionBank bank, MockSummaries summaries, ShortInterviews interviews)
{
    private IEnumerable<ShortInterviewDrill> All =>
        from mock in bank.Mocks
        from script in bank.Scripts.GetScript(mock).Drills.Index()
        where script.Item.Options.Any(fix => fix.Holds)
        select new ShortInterviewDrill(mock, script.Index, script.Item, Variant: 0);

    /// <summary>Returns null if the content no longer has the drill.</summary>
    public ShortInterviewDrill? Find(SeenDrill seen) => All
        .Select(drill => drill with { Variant = seen.Variant })
        .FirstOrDefault(drill => drill.HasPrediction && drill.Key == seen);

    /// <summary>Picks one that has an unseen prediction and isn't in an upcoming mock, or returns null.</summary>
    public async Task<ShortInterviewDrill?> Pick(Guide guide, DailyPlan day, IReadOnlyList<SeenDrill> seen)
    {
        if (guide.Interview is not { Mock: { } mock, Drills: var titles })
        {
            return null;
        }

        var sessions = await summaries.ListForUser(day.User);
        var plannedMocks = day.Days.SelectMany(list => list.Items)
            .Where(item => item.Activity is Activity.GuidedDesign or Activity.TimedDesign)
            .SelectMany(item => item.Subjects);
        var unfinishedMocks = sessions.Where(session => !session.IsEnded).Select(session => session.Mock);
        var upcoming = plannedMocks.Concat(unfinishedMocks)
            .Append(day.Coached.NextDesign)
            .ToHashSet(StringComparer.Ordinal);

        // Another mock's drill with the same run would give the answer away.
        var reservedRuns = All.Where(drill => upcoming.Contains(drill.Mock.Slug))
            .Select(drill => drill.Script.Run)
            .ToHashSet(StringComparer.Ordinal);
        var hasRounds = sessions.Any(session => session.Mock == mock);
        var rounds = hasRounds ? await interviews.ListRounds(day.User, mock) : [];
        var candidates = All.Where(drill => drill.Mock.Slug == mock)
            .Where(drill => titles.Contains(drill.Title, StringComparer.Ordinal))
            .Where(drill => !reservedRuns.Contains(drill.Script.Run));

        // Each time a drill is seen, it moves on to its next prediction. The least seen one is picked.
        return candidates
            .Select(drill => drill with
            {
                Variant = RoundHistory.CountTimesSeen(bank, mock, drill.Prompt, rounds, seen),
            })
            .Where(drill => drill.HasPrediction)
            .MinBy(drill => drill.Variant);
    }
}

/// <summary>A mock's drill, with the prediction to ask.</summary>
internal sealed record ShortInterviewDrill(MockInterview Mock, int Index, MockDrill Script, int Variant)
{
    public MockPrompt Prompt => Mock.Stages[^1].Prompts[Index];

    public string Title => Prompt.Question.Trim('"');

    public bool HasPrediction => Variant < Script.Predictions.Length;

    public DrillPrediction Prediction => Script.Predictions[Variant];

    public FixOption WorkingFix => Script.Options.First(fix => fix.Holds);

    public SeenDrill Key => new(Mock.Slug, Prompt.Question, Prompt.Run, Variant);

    public string DescribePrediction(ShortInterviewAnswer answer)
    {
        if (answer.Text == ShortInterviewState.UnsureLabel)
        {
            return "Let's find out.";
        }

        if (!answer.IsMissed)
        {
            return $"You predicted “{answer.Text}”, and that's right.";
        }

        // The question may have been rewritten since.
        return answer.Subject == Prediction.Ask
            ? $"You predicted “{answer.Text}”, but the answer is “{Prediction.Options[0]}”."
            : $"You predicted “{answer.Text}”, but that's not right.";
    }

    public FixChoice GetFix(string text) =>
        new(Index, Script.Options.FirstOrDefault(fix => fix.Text == text), Script.Run);
}
