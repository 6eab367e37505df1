using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Rounds;

/// <summary>Finds a round's content: its snapshot once it has started, and the bank's version until then.</summary>
public static class RoundContent
{
    /// <summary>The round's mock interview; null for a coding round.</summary>
    public static MockInterview? FindMock(this QuestionBank bank, MockSession round) =>
        FindMock(bank, round.Mock, round.Snapshot);

    /// <inheritdoc cref="FindMock(QuestionBank, MockSession)"/>
    public static MockInterview? FindMock(this QuestionBank bank, MockSummary round) =>
        FindMock(bank, round.Mock, round.Snapshot);

    /// <summary>The round's coding exercise; null for any other round.</summary>
    public static CodeQuestion? FindExercise(this IQuestionSource bank, MockSession round) =>
        FindExercise(bank, round.Mock, round.Snapshot);

    /// <inheritdoc cref="FindExercise(IQuestionSource, MockSession)"/>
    public static CodeQuestion? FindExercise(this IQuestionSource bank, MockSummary round) =>
        FindExercise(bank, round.Mock, round.Snapshot);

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
