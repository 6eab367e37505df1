using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>The outcome of a solo mock: its review, and what to work on.</summary>
/// <remarks>
/// Data formats 5 to 8 stored it as JSON, with the public members' names. Up to data format 5, it had a hiring
/// decision, which stays with its session.
/// </remarks>
/// <param name="Review">The tests, and what the candidate or their assistant assessed.</param>
/// <param name="Headline">An earlier release's hiring decision, such as "Senior: lean yes." Otherwise empty.</param>
/// <param name="Aim">The level of the deep dives' answers to read next.</param>
/// <param name="Criteria">The requirements behind that decision.</param>
/// <param name="Reasons">The reasons for that decision, as clauses.</param>
/// <param name="Overruns">A sentence for each stage that took twice its time.</param>
/// <param name="Next">The recommended next steps.</param>
internal sealed record MockVerdict(
    MockReview Review,
    string Headline,
    InterviewLevel Aim,
    ImmutableArray<Criterion> Criteria,
    ImmutableArray<string> Reasons,
    ImmutableArray<string> Overruns,
    ImmutableArray<MockNextStep> Next)
{
    /// <summary>Whether the candidate assessed their own points, as earlier releases asked them to.</summary>
    public bool IsReviewed { get; init; }

    /// <summary>The stored outcome, or else a new one. Up to data format 4, only a summary was stored.</summary>
    internal static MockVerdict Load(OldMock oldMock, OldReviewLog log) => log switch
    {
        { Verdict: { } stored } => stored,
        { Result: { } result } => Compute(oldMock, log) with { Next = result.Next },
        _ => Compute(oldMock, log),
    };

    private static MockVerdict Compute(OldMock oldMock, OldReviewLog log)
    {
        var review = MockGrader.Grade(oldMock, log);
        var advice = new OldAdvice(oldMock, review);
        return new MockVerdict(
            review,
            log.Result?.Headline ?? "",
            advice.Aim,
            Criteria: [],
            Reasons: [],
            oldMock.IsAssistantLed ? [] : [.. DescribeOverruns(oldMock)],
            [.. advice.ListSteps()])
        {
            IsReviewed = log.Result is not null || oldMock.IsLegacy,
        };
    }

    private static IEnumerable<string> DescribeOverruns(OldMock oldMock)
    {
        var times = MockTimes.Compute(oldMock.Session, oldMock.Session.Events[^1].At);
        return from stage in oldMock.Mock.Stages.Index()
               let taken = times.Stages.GetValueOrDefault(stage.Index)
               let planned = StageDurations.GetPlanned(oldMock.Mock, oldMock.Session, stage.Item)
               where taken >= 2 * planned
               select FormattableString.Invariant(
                   $"“{stage.Item.Title}” took {taken.TotalMinutes:0} minutes instead of {planned.TotalMinutes:0}.");
    }
}

/// <summary>One requirement of an earlier release's hiring decision, and the session's result for it.</summary>
internal sealed record Criterion(bool IsMet, string Name, string Result, string Requirement);
