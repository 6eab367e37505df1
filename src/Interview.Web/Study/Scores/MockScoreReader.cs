using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;
using Interview.Practice;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Interviews.Report;

namespace Interview.Web.Study.Scores;

/// <summary>Loads the rows of a learner's mock interviews.</summary>
/// <remarks>Only a solo mock has first tries. Points that people gave are a note, and make no bar.</remarks>
internal sealed class MockScoreReader(
    QuestionBank bank, MockSummaries summaries, MockSessions sessions, MockDocuments documents)
{
    private const string DrillsOnly = "Drills only";
    private const string WithAssistant = "With your assistant";

    public async Task<List<ScoreRow>> ListRows(
        Guid user, Func<DateTimeOffset, DateOnly> dayOf, CancellationToken cancel)
    {
        var mocks = MockHistoryItem.List(await summaries.ListForUser(user, cancel), bank).ToList();
        if (mocks.Count == 0)
        {
            return [];
        }

        var grades = await summaries.ListGrades(user, cancel);
        var rows = mocks.Where(mock => mock.Session.IsEnded)
            .Select(mock => CreateRow(mock, [.. grades[mock.Session.Id]], dayOf))
            .ToList();
        foreach (var mock in mocks.Where(
            mock => mock.Session is { IsStarted: true, IsEnded: false }))
        {
            if (await FindSoloMock(user, mock.Session.Id, cancel) is { } solo)
            {
                rows.Add(CreateUnfinishedRow(mock, solo, dayOf));
            }
        }

        rows.RemoveAll(row => row is { IsUnfinished: true, Answered.Total: 0 });
        return rows;
    }

    /// <summary>Loads a session's steps, or returns null unless it's a solo mock that has them.</summary>
    public async Task<SoloMock?> FindSoloMock(Guid user, Guid id, CancellationToken cancel = default)
    {
        if (await sessions.Find(user, id, cancel) is not { HasSteps: true } session)
        {
            return null;
        }

        return SoloMock.Of(MockState.Of(bank, session, await documents.Load(session, cancel: cancel)));
    }

    private static ScoreRow CreateRow(
        MockHistoryItem mock, List<MockEvent> grades, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var log = new ReviewLog(grades);
        var at = mock.Session.EndedAt!.Value;
        var row = new ScoreRow(
            ScoreKind.Mock, mock.Session.Id.ToString(), dayOf(at), at)
        { Title = mock.Title };
        if (mock.Session.Role == MockRole.Interviewer)
        {
            return row with { IsOnlyListed = true, Note = "You were the interviewer" };
        }

        row = row with { OwnAccount = new Score(log.Result?.Said ?? 0, log.Result?.SaidOutOf ?? 0) };
        if (log.Result is not { IsFirstTries: true, OutOf: > 0 } result)
        {
            return row with { Note = DescribePoints(mock, log.Result, grades) };
        }

        return row with
        {
            Answered = new Score((int)result.Points, result.OutOf),
            IsRetake = result.IsRetake,
            Note = result switch
            {
                { IsDrillsOnly: true } => DrillsOnly,
                { HasAssistant: true } => $"{WithAssistant}, drills only",
                _ => null,
            },
        };
    }

    private static ScoreRow CreateUnfinishedRow(
        MockHistoryItem mock, SoloMock solo, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var score = SoloScore.OfAnswered(solo);

        // The app itself pauses and resumes a session when it starts after an outage.
        var at = solo.MockState.Session.Events
            .Last(mockEvent => mockEvent is not (ClockPaused or ClockResumed)).At;
        return new ScoreRow(ScoreKind.Mock, mock.Session.Id.ToString(), dayOf(at), at)
        {
            Title = mock.Title,
            Answered = new Score(score.Right, score.Total),
            IsUnfinished = true,
            Note = solo.Plan.Mode == SoloMode.Drills ? DrillsOnly : null,
        };
    }

    private static string DescribePoints(MockHistoryItem mock, MockResult? result, List<MockEvent> grades)
    {
        if (result is { HasAssistant: true })
        {
            return WithAssistant;
        }

        var given = MockGrades.Of(mock.Session, grades);
        var points = result is null ? given.ComputeScore(mock.Mock) : new Tally(result.OutOf, result.Points);
        if (points.Count == 0)
        {
            return "Not scored";
        }

        var isMostlyGraded = 2 * points.Count > mock.Mock.Stages.Sum(stage => stage.Rubric.Length);
        var score = $"{ReportVerdict.FormatScore(points)} {(isMostlyGraded ? "points" : "graded points")}";
        if (result is not null || given.IsPartlySelfAssessed)
        {
            return $"{score}, partly self-assessed";
        }

        return given.IsSelfAssessed ? $"{score}, self-assessed" : score;
    }
}
