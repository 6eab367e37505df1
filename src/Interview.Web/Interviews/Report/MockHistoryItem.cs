using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Web.Interviews.Report;

/// <summary>One of a person's mock interviews.</summary>
/// <param name="Session">The session's time and participants.</param>
/// <param name="Mock">The mock as it was in that session.</param>
internal sealed record MockHistoryItem(MockSummary Session, MockInterview Mock)
{
    /// <summary>The interview's title, which hides the task from the candidate until the clock starts.</summary>
    public string Title => Session.Role == MockRole.Interviewer || Session.IsStarted ? Mock.Title : "Mock interview";

    /// <summary>Finds each session's mock, and skips timed exercises.</summary>
    public static IEnumerable<MockHistoryItem> List(IEnumerable<MockSummary> sessions, QuestionBank bank) =>
        from session in sessions
        let mock = bank.FindMock(session)
        where mock is not null
        select new MockHistoryItem(session, mock);
}
