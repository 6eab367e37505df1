using Interview.Data.Sessions;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Answering;

/// <summary>The words and the color for a try's result.</summary>
/// <param name="State">The value of <c>data-state</c>, or null for no color.</param>
internal sealed record AnswerVerdict(string Text, string? State)
{
    public const string CorrectTag = "Correct answer";
    public const string LeftOutTag = "Correct, but you left it out";
    public const string RuledOutTag = "Ruled out";

    private static readonly string[] Ordinals = ["first", "second", "third"];

    /// <summary>Describes one try.</summary>
    /// <param name="score">Its own score, from 0 to 1.</param>
    /// <param name="tryIndex">The number of tries before it.</param>
    public static AnswerVerdict Of(Question question, double score, int tryIndex)
    {
        if (question is OpenQuestion open && open.Rubric.Length > 1)
        {
            var points = open.Rubric.Length;
            return new($"You made {Math.Round(score * points)} of {points} points", GetState(question, score));
        }

        var percent = Numbers.FormatPercent(score);
        var text = score switch
        {
            >= 1 when tryIndex == 0 => "Correct",
            >= 1 => $"Correct on your {GetOrdinal(tryIndex)} try",
            > 0 when tryIndex == 0 => $"Partly right ({percent}), which counts as a mistake",
            > 0 => $"Partly right ({percent})",
            _ => "Not quite",
        };
        return new(text, GetState(question, score));
    }

    /// <summary>Gets the label for a wrong option that the learner chose.</summary>
    public static string GetTryTag(int tryIndex, int tryCount) =>
        tryCount == 1 ? "Your answer" : $"Your {GetOrdinal(tryIndex)} try";

    /// <summary>Gets how an item counts in its session's score.</summary>
    public static string GetLabel(SessionItem item) => item switch
    {
        { IsCorrect: true } => "correct",
        { WasMissed: true } => "missed",
        { IsAnswered: true } => "undecided",
        _ => "unanswered",
    };

    private static string GetState(Question question, double score) => score switch
    {
        _ when question.IsCorrect(score) => "right",
        > 0 => "part",
        _ => "wrong",
    };

    private static string GetOrdinal(int index) => Ordinals.ElementAtOrDefault(index) ?? "last";
}
