using System.Collections.Immutable;
using Interview.Data.Teams.Reports;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Web.Hiring.Reports;

/// <summary>A candidate's result in a finished interview.</summary>
/// <param name="Candidate">The candidate, with only the details that the viewer may see.</param>
/// <param name="Title">The title of the interview's task.</param>
/// <param name="At">When it began.</param>
/// <param name="Stages">Each stage's name and graded points.</param>
public sealed record CandidateMockResult(
    RankedCandidate Candidate, string Title, DateTimeOffset At, ImmutableArray<(string Name, Tally Marked)> Stages)
{
    /// <summary>Lists the results in ranking order.</summary>
    /// <param name="bank">The bank with the mock interviews.</param>
    /// <param name="ranking">The candidates.</param>
    /// <param name="interviews">The candidates' interviews that the viewer may see.</param>
    public static ImmutableArray<CandidateMockResult> List(
        QuestionBank bank, IEnumerable<RankedCandidate> ranking, IEnumerable<CandidateMock> interviews)
    {
        var finished = interviews.Where(interview => interview.Session.IsEnded)
            .ToLookup(interview => interview.Candidate, interview => interview.Session);
        var results =
            from candidate in ranking
            from session in finished[candidate.Id]
            let mock = bank.FindMock(session)
            where mock is not null
            let stages = ComputeStageScores(mock, session)
            select new CandidateMockResult(candidate, mock.Title, GetStartTime(session), stages);
        return [.. results];
    }

    /// <summary>Formats a stage's points.</summary>
    public static string FormatPoints(Tally marked) =>
        marked.Count == 0 ? "not graded" : $"{ReportVerdict.FormatScore(marked)} points";

    private static DateTimeOffset GetStartTime(MockSession session) =>
        session.Events.FirstOrDefault(mockEvent => mockEvent.Kind == MockEventKind.Started)?.At ?? session.CreatedAt;

    private static ImmutableArray<(string Name, Tally Marked)> ComputeStageScores(
        MockInterview mock, MockSession session)
    {
        var grades = MockGrades.Of(session.Events);
        var scores = new List<(string Name, Tally Marked)>();
        foreach (var (stageIndex, stage) in mock.Stages.Index())
        {
            var stageGrades = stage.Rubric
                .Select((_, pointIndex) => new MockPlace(stageIndex, pointIndex))
                .Select(position => grades.GetGrade(MockRole.Interviewer, position));
            scores.Add((stage.Name, MockGrades.Sum(stageGrades)));
        }

        return [.. scores];
    }
}
