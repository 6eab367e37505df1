using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Tests;

namespace Interview.Web.UnitTests.Study.Quizzes;

/// <summary>Builds sessions without a database.</summary>
internal static class Sessions
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 9, 0, 0, TimeSpan.Zero);
    private static readonly Question Question = Samples.Read(Samples.MultipleChoice);

    /// <summary>A session with a question for each score; null is a question without an answer.</summary>
    public static Session Of(QuizMode mode, params double?[] scores) => new(
        Guid.Empty,
        "first",
        "A first quiz",
        mode,
        AsksConfidence: false,
        Start,
        mode == QuizMode.Exam ? Start.AddMinutes(10) : null,
        FinishedAt: null,
        Position: 0,
        [.. scores.Index().Select(item => Item(item.Index, item.Item))]);

    public static SessionItem Item(int index, double? score, Confidence? confidence = null) => new(
        index,
        "A",
        "Quorums",
        Question,
        [0, 1, 2, 3],
        IsFlagged: false,
        score is { } given ? new GivenAnswer(1, GetResponse(given), given, confidence, Start.AddMinutes(1)) : null,
        IsSettled: score is not null);

    private static string GetResponse(double score) => score switch { 1 => "0,2", 0.5 => "0", 0 => "1", _ => "0,1,2" };
}
