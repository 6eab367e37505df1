using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Chooses what to work on after a solo round.</summary>
internal sealed class RoundAdvice(OldRound round, RoundReview review)
{
    private const int MaxSteps = 3;

    /// <summary>The level of the deep dives' answers to read: the round's own, or the next if all reached it.</summary>
    public InterviewLevel Aim => HasReachedLevel ? NextLevel : round.Session.Level;

    private InterviewLevel NextLevel =>
        round.Session.Level == InterviewLevel.Mid ? InterviewLevel.Senior : InterviewLevel.Staff;

    private bool HasReachedLevel => AssessedDives.All(dive => dive.Depth >= (int)round.Session.Level);

    private IEnumerable<GradedDive> AssessedDives => review.Dives.Where(dive => dive.Pick is not null);

    /// <summary>Lists one step of each kind before a second of any, so that no weakness fills the list.</summary>
    public IEnumerable<RoundNextStep> ListSteps()
    {
        var shallowDives = ListShallowDives().ToList();
        List<IEnumerable<RoundNextStep>> kinds = [ListFlags(), ListFailedRun(), ListMissedTests()];
        if (!HasReachedLevel)
        {
            kinds.Add(shallowDives);
        }

        kinds.Add(ListMissedPoints());
        return kinds.SelectMany(steps => steps.Index())
            .OrderBy(step => step.Index)
            .Select(step => step.Item)
            .Concat(shallowDives)
            .Concat(ListUnreachedStages())
            .DistinctBy(step => step.Subject, StringComparer.Ordinal)
            .Take(MaxSteps);
    }

    private static string DescribeMiss(TestedAnswer test)
    {
        if (test.Kind == TestKind.Estimate)
        {
            return "I didn't find an estimate in the right range";
        }

        var choice = test.Kind == TestKind.Prediction ? "prediction" : "fix";
        var miss = test.Detail == TestedAnswer.NotAnswered ? $"chose no {choice}" : $"missed the {choice}";
        return $"you {miss} for “{test.Subject.TrimEnd('.')}”";
    }

    private IEnumerable<RoundNextStep> ListFlags() => review.Flags.Where(flag => flag.Counts)
        .Select(flag => new RoundNextStep(RoundNextStepKind.Read, flag.Topic, flag.Lack));

    private IEnumerable<RoundNextStep> ListFailedRun() =>
        round.HasFailedRun ? [Practice(round.DesignStage, "your drawing failed its last run")] : [];

    private IEnumerable<RoundNextStep> ListMissedTests() =>
        from test in review.Tests
        where test is { IsPassed: false, IsRepeat: false, Topic: not null }
        select new RoundNextStep(RoundNextStepKind.Read, test.Topic!, DescribeMiss(test));

    private IEnumerable<RoundNextStep> ListShallowDives()
    {
        var shallowCount = AssessedDives.Count(dive => dive.Depth < (int)Aim);
        if (shallowCount == 0)
        {
            yield break;
        }

        var count = ReportVerdict.FormatScore(new(Count: AssessedDives.Count(), Sum: shallowCount));
        var source = round.IsAssistantLed ? "your assistant says that" : "by your own review,";
        var why = $"{source} {count} answers in Defend lacked the {LevelLabels.GetInlineLabel(Aim)} answer";
        yield return Practice(round.DiveStage, why) with { Kind = RoundNextStepKind.Deepen };
    }

    /// <summary>The design comes first. The last stage isn't practiced, because that would reveal drills.</summary>
    private IEnumerable<RoundNextStep> ListMissedPoints()
    {
        var missed = review.Points.Where(point => point is { Proof: null, IsTested: false, IsPending: false })
            .Where(point => point.Place.Stage > 0)
            .OrderByDescending(IsInOrAfterDesign);
        foreach (var point in missed)
        {
            if (point.Topic is { } topic)
            {
                yield return new RoundNextStep(RoundNextStepKind.Read, topic, point.Lack);
            }
            else if (point.Place.Stage < round.LastStage)
            {
                yield return Practice(point.Place.Stage, point.Lack);
            }
        }
    }

    private bool IsInOrAfterDesign(GradedPoint point) => point.Place.Stage >= round.DesignStage;

    /// <summary>The app doesn't see which stages an assistant has covered.</summary>
    private IEnumerable<RoundNextStep> ListUnreachedStages() =>
        from stage in Enumerable.Range(1, round.DiveStage)
        where !round.IsAssistantLed && !round.HasCue(new OldCue(OldCueKind.Stage, stage))
        select Practice(stage, "we didn't get to this step");

    private RoundNextStep Practice(int stage, string why) =>
        new(RoundNextStepKind.Say, StageIds.GetQuestionId(round.Mock, round.Mock.Stages[stage]), why);
}
