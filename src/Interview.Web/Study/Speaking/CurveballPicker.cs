using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Speaking;

/// <summary>Chooses a ten-minute interview's curveball from those that its guide names.</summary>
internal sealed class CurveballPicker(QuestionBank bank, MockSummaries summaries, ShortInterviews interviews)
{
    private IEnumerable<ShortInterviewCurveball> All =>
        from mock in bank.Mocks
        from script in bank.Scripts.GetScript(mock).Curveballs.Index()
        where script.Item.Options.Any(fix => fix.Holds)
        select new ShortInterviewCurveball(mock, script.Index, script.Item, Variant: 0);

    /// <summary>Returns null if the content no longer has the curveball.</summary>
    public ShortInterviewCurveball? Find(SeenCurveball seen) => All
        .Select(curveball => curveball with { Variant = seen.Variant })
        .FirstOrDefault(curveball => curveball.HasPrediction && curveball.Key == seen);

    /// <summary>Picks one that has an unseen prediction and isn't in an upcoming mock, or returns null.</summary>
    public async Task<ShortInterviewCurveball?> Pick(Guide guide, DailyPlan day, IReadOnlyList<SeenCurveball> seen)
    {
        if (guide.Interview is not { Mock: { } mock, Curveballs: var titles })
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

        // Another mock's curveball with the same run would give the answer away.
        var reservedRuns = All.Where(curveball => upcoming.Contains(curveball.Mock.Slug))
            .Select(curveball => curveball.Script.Run)
            .ToHashSet(StringComparer.Ordinal);
        var hasRounds = sessions.Any(session => session.Mock == mock);
        var rounds = hasRounds ? await interviews.ListRounds(day.User, mock) : [];
        var candidates = All.Where(curveball => curveball.Mock.Slug == mock)
            .Where(curveball => titles.Contains(curveball.Title, StringComparer.Ordinal))
            .Where(curveball => !reservedRuns.Contains(curveball.Script.Run));

        // Each time a curveball is seen, it moves on to its next prediction. The least seen one is picked.
        return candidates
            .Select(curveball => curveball with
            {
                Variant = RoundHistory.CountTimesSeen(bank, mock, curveball.Prompt, rounds, seen),
            })
            .Where(curveball => curveball.HasPrediction)
            .MinBy(curveball => curveball.Variant);
    }
}

/// <summary>A mock's curveball, with the prediction to ask.</summary>
internal sealed record ShortInterviewCurveball(MockInterview Mock, int Index, Curveball Script, int Variant)
{
    public MockPrompt Prompt => Mock.Stages[^1].Prompts[Index];

    public string Title => Prompt.Question.Trim('"');

    public bool HasPrediction => Variant < Script.Predictions.Length;

    public Prediction Prediction => Script.Predictions[Variant];

    public FixOption WorkingFix => Script.Options.First(fix => fix.Holds);

    public SeenCurveball Key => new(Mock.Slug, Prompt.Question, Prompt.Run, Variant);

    public string DescribePrediction(string label)
    {
        if (label == ShortInterviewState.UnsureLabel)
        {
            return "Let's find out.";
        }

        var correct = Prediction.Options[0];
        return label == correct
            ? $"You predicted “{label}”, and the run agrees."
            : $"You predicted “{label}”, but the answer is “{correct}”.";
    }

    public FixChoice GetFix(string text) =>
        new(Index, Script.Options.FirstOrDefault(fix => fix.Text == text), Script.Run);
}
