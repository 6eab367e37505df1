using System.Collections.Immutable;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;
using Interview.Practice;
using Interview.Practice.Coaching;
using Interview.Questions.Mocks;

namespace Interview.Web.Study.Today;

/// <summary>A learner's completed mock interview, with its grades as of the day it was first graded.</summary>
/// <param name="Mock">The interview in the bank.</param>
/// <param name="Day">The day it was first graded.</param>
/// <param name="Stages">Each stage's graded and met rubric points. Empty for a reviewed solo round.</param>
internal sealed record TimedDesign(MockInterview Mock, DateOnly Day, ImmutableArray<Tally> Stages)
{
    /// <summary>When the mock had ended and had these grades. Null for a solo round.</summary>
    public DateTimeOffset? GradedAt { get; private init; }

    /// <inheritdoc cref="MockGrades.IsSelfAssessed"/>
    public bool IsSelfAssessed { get; private init; }

    /// <summary>The weakest stages, to practice aloud again, by question ID.</summary>
    public IEnumerable<(string Question, Tally Points)> Weakest =>
        StudyGap.ChooseStages(Stages)
            .Select(index => (StageIds.GetQuestionId(Mock, Mock.Stages[index]), Stages[index]));

    /// <summary>Builds the result from a round's review or grades, or returns null if it has neither.</summary>
    /// <param name="listStartedAt">When the learner began today's list, which later grades mustn't change.</param>
    public static TimedDesign? Of(
        MockSummary summary,
        MockInterview mock,
        IEnumerable<MockEvent> events,
        Func<DateTimeOffset, DateOnly> dayOf,
        DateTimeOffset? listStartedAt)
    {
        if (new ReviewLog(events) is { Result: { } result, SettledAt: { } at })
        {
            return result.IsDrillsOnly || !mock.IsDesign ? null : new TimedDesign(mock, dayOf(at), []);
        }

        var firstDay = events.GroupBy(mark => dayOf(mark.At)).FirstOrDefault();
        if (firstDay is null)
        {
            return null;
        }

        var marks = firstDay.ToList();
        if (marks[0].At <= listStartedAt && summary.EndedAt <= listStartedAt)
        {
            marks.RemoveAll(mark => mark.At > listStartedAt);
        }

        var grades = MockGrades.Of(summary, marks);
        var stageScores = mock.Stages.Select((_, stage) => grades.ComputeScore(mock, stage));
        return new TimedDesign(mock, firstDay.Key, [.. stageScores])
        {
            GradedAt = summary.EndedAt > marks[^1].At ? summary.EndedAt : marks[^1].At,
            IsSelfAssessed = grades.IsSelfAssessed,
        };
    }
}
