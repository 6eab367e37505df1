using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Web.Library.Answering;

/// <summary>A practice item's hints: its written ones, or else one wrong option eliminated.</summary>
internal static class QuizHints
{
    /// <summary>Eliminating the only wrong option would give away the answer.</summary>
    private const int MinWrongOptions = 2;

    private static readonly RichText EliminationHint = RichText.OfMarkdown("One option is ruled out.")!;

    /// <summary>
    /// Determines whether another hint is available. An option is eliminated only before the first try.
    /// </summary>
    public static bool HasMore(SessionItem item) => item.Question.Hints.IsEmpty
        ? item is { Hints: 0, Answer: null } && ListWrongOptions(item).Length >= MinWrongOptions
        : item.Hints < item.Question.Hints.Length;

    public static ImmutableArray<RichText> ListRevealed(SessionItem item) =>
        FindEliminatedOption(item) is null ? [.. item.Question.Hints.Take(item.Hints)] : [EliminationHint];

    /// <summary>Gets the position of the option that a hint eliminated, or null.</summary>
    public static int? FindEliminatedOption(SessionItem item) =>
        item is { Hints: > 0, Question.Hints.IsEmpty: true }
            && ListWrongOptions(item) is { Length: >= MinWrongOptions } wrong
            ? wrong.MaxBy(place => item.OptionOrder[place]) // by the file's order, so that its place tells nothing
            : null;

    private static int[] ListWrongOptions(SessionItem item) => item.Question is ChoiceQuestion choice
        ? [.. Enumerable.Range(0, item.OptionOrder.Length).Where(at => !choice.Options[item.OptionOrder[at]].IsRight)]
        : [];
}
