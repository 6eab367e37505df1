using System.Collections.Immutable;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Playback.Formatting;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Web.Interviews.Report;

/// <summary>A mock interview in a person's history.</summary>
/// <param name="Session">The session's time and participants.</param>
/// <param name="Mock">The mock as it was in that round.</param>
/// <param name="Marked">The number of rubric points that were graded, and how many were met.</param>
public sealed record MockHistoryItem(MockSummary Session, MockInterview Mock, Tally Marked)
{
    /// <summary>The stored summary of a reviewed solo round, if any.</summary>
    internal RoundResult? Result { get; init; }

    internal DateTimeOffset? ScoredAt { get; init; }

    /// <summary>The fraction of rubric points met, from 0 to 1, or null until most are graded.</summary>
    public double? Share => IsMostlyGraded ? Marked.Share : null;

    /// <summary>The interview's title, which hides the task from the candidate until the clock starts.</summary>
    public string Title => Session switch
    {
        { Role: MockRole.Interviewer } or { IsStarted: true } => Mock.Title,
        { IsAssessed: true } => "Interview with a hiring team",
        _ => "Mock interview",
    };

    internal string ScoreText => this switch
    {
        { Session.Role: MockRole.Interviewer } => "You were the interviewer",
        { Session.IsAssessed: true } => "With a hiring team",
        { Result.IsAssistantLed: true } => "With your assistant",
        { Marked.Count: 0 } => "Not scored",
        { Result: { IsFirstTries: true } result } => result.ScoreText,
        { Share: { } share } => $"{ReportVerdict.FormatScore(Marked)} points, {Numbers.FormatPercent(share)}",
        _ => $"{ReportVerdict.FormatScore(Marked)} graded points",
    };

    private bool IsMostlyGraded =>
        Result is { IsFirstTries: true } || Marked.Count * 2 > Mock.Stages.Sum(stage => stage.Rubric.Length);

    /// <summary>Builds a history, skipping coding rounds.</summary>
    /// <param name="sessions">The interviews in their order.</param>
    /// <param name="marks">The grading events, by interview ID.</param>
    public static ImmutableArray<MockHistoryItem> BuildHistory(
        ImmutableArray<MockSummary> sessions, ILookup<Guid, MockEvent> marks, QuestionBank bank) =>
    [
        .. from session in sessions
           let mock = bank.FindMock(session)
           where mock is not null
           select Create(session, mock, marks[session.Id]),
    ];

    private static MockHistoryItem Create(MockSummary session, MockInterview mock, IEnumerable<MockEvent> marks)
    {
        if (new ReviewLog(marks) is { Result: { } result } log)
        {
            var score = new Tally(result.OutOf, result.Points);
            return new MockHistoryItem(session, mock, score) { Result = result, ScoredAt = log.SettledAt };
        }

        return new MockHistoryItem(session, mock, MockGrades.Of(marks).ComputeScore(mock));
    }
}
