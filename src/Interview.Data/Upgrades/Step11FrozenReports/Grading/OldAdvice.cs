using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Chooses what to work on after a solo mock.</summary>
internal sealed class OldAdvice(OldMock oldMock, MockReview review)
{
    private const int MaxSteps = 3;

    /// <summary>
    /// The level of the deep dives' answers to read: the session's own, or the next if all reached it.
    /// </summary>
    public InterviewLevel Aim => HasReachedLevel ? NextLevel : oldMock.Session.Level;

    private InterviewLevel NextLevel =>
        oldMock.Session.Level == InterviewLevel.Mid ? InterviewLevel.Senior : InterviewLevel.Staff;

    private bool HasReachedLevel => AssessedDives.All(dive => dive.Depth >= (int)oldMock.Session.Level);

    private IEnumerable<GradedDive> AssessedDives => review.Dives.Where(dive => dive.Pick is not null);

    /// <summary>Lists one step of each kind before a second of any, so that no weakness fills the list.</summary>
    public IEnumerable<MockNextStep> ListSteps()
    {
        var shallowDives = ListShallowDives().ToList();
        List<IEnumerable<MockNextStep>> kinds = [ListFlags(), ListFailedRun(), ListMissedTests()];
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

    private IEnumerable<MockNextStep> ListFlags() => review.Flags.Where(flag => flag.Counts)
        .Select(flag => new MockNextStep(MockNextStepKind.Read, flag.Topic, flag.Lack));

    private IEnumerable<MockNextStep> ListFailedRun() =>
        oldMock.HasFailedRun ? [Practice(oldMock.DesignStage, "your drawing failed its last run")] : [];

    private IEnumerable<MockNextStep> ListMissedTests() =>
        from test in review.Tests
        where test is { IsPassed: false, IsRepeat: false, Topic: not null }
        select new MockNextStep(MockNextStepKind.Read, test.Topic!, DescribeMiss(test));

    private IEnumerable<MockNextStep> ListShallowDives()
    {
        var shallowCount = AssessedDives.Count(dive => dive.Depth < (int)Aim);
        if (shallowCount == 0)
        {
            yield break;
        }

        var count = ReportVerdict.FormatScore(new(Count: AssessedDives.Count(), Sum: shallowCount));
        var source = oldMock.IsAssistantLed ? "your assistant says that" : "by your own review,";
        var why = $"{source} {count} answers in Defend lacked the {LevelLabels.GetInlineLabel(Aim)} answer";
        yield return Practice(oldMock.DiveStage, why) with { Kind = MockNextStepKind.Deepen };
    }

    /// <summary>The design comes first. The last stage isn't practiced, because that would reveal drills.</summary>
    private IEnumerable<MockNextStep> ListMissedPoints()
    {
        var missed = review.Points.Where(point => point is { Proof: null, IsTested: false, IsPending: false })
            .Where(point => point.Place.Stage > 0)
            .OrderByDescending(IsInOrAfterDesign);
        foreach (var point in missed)
        {
            if (point.Topic is { } topic)
            {
                yield return new MockNextStep(MockNextStepKind.Read, topic, point.Lack);
            }
            else if (point.Place.Stage < oldMock.LastStage)
            {
                yield return Practice(point.Place.Stage, point.Lack);
            }
        }
    }

    private bool IsInOrAfterDesign(GradedPoint point) => point.Place.Stage >= oldMock.DesignStage;

    /// <summary>The app doesn't see which stages an assistant has covered.</summary>
    private IEnumerable<MockNextStep> ListUnreachedStages() =>
        from stage in Enumerable.Range(1, oldMock.DiveStage)
        where !oldMock.IsAssistantLed && !oldMock.HasCue(new OldCue(OldCueKind.Stage, stage))
        select Practice(stage, "we didn't get to this step");

    private MockNextStep Practice(int stage, string why) =>
        new(MockNextStepKind.Say, StageIds.GetQuestionId(oldMock.Mock, oldMock.Mock.Stages[stage]), why);
}
