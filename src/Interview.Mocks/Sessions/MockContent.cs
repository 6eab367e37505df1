using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Sessions;

/// <summary>Finds a session's content: its snapshot once it has started, and the bank's version until then.</summary>
public static class MockContent
{
    /// <summary>The session's mock interview; null for a timed exercise.</summary>
    public static MockInterview? FindMock(this QuestionBank bank, MockSession session) =>
        FindMock(bank, session.Mock, session.Snapshot);

    /// <inheritdoc cref="FindMock(QuestionBank, MockSession)"/>
    public static MockInterview? FindMock(this QuestionBank bank, MockSummary session) =>
        FindMock(bank, session.Mock, session.Snapshot);

    /// <summary>The session's coding exercise; null for any other session.</summary>
    public static CodeQuestion? FindExercise(this IQuestionSource bank, MockSession session) =>
        FindExercise(bank, session.Mock, session.Snapshot);

    /// <inheritdoc cref="FindExercise(IQuestionSource, MockSession)"/>
    public static CodeQuestion? FindExercise(this IQuestionSource bank, MockSummary session) =>
        FindExercise(bank, session.Mock, session.Snapshot);

    private static MockInterview? FindMock(QuestionBank bank, string slug, string? snapshot) =>
        MockSource.IsSerialized(snapshot) || snapshot is null ? bank.Scripts.FindMock(slug, snapshot) : null;

    private static CodeQuestion? FindExercise(IQuestionSource bank, string id, string? snapshot)
    {
        if (MockSource.IsSerialized(snapshot))
        {
            return null;
        }

        var question = snapshot is null ? bank.Find(id) : bank.Restore(id, snapshot);
        return question as CodeQuestion;
    }
}
