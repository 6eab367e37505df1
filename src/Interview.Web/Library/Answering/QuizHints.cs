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
    public static bool HasMore(SessionItem item)
    {
        if (!item.Question.Hints.IsEmpty)
        {
            return item.Hints < item.Question.Hints.Length;
        }

        return item is { Hints: 0, Answer: null } && ListWrongOptions(item).Length >= MinWrongOptions;
    }

    public static ImmutableArray<RichText> ListRevealed(SessionItem item) =>
        FindEliminatedOption(item) is null ? [.. item.Question.Hints.Take(item.Hints)] : [EliminationHint];

    /// <summary>Gets the position of the option that a hint eliminated, or null.</summary>
    public static int? FindEliminatedOption(SessionItem item)
    {
        var usedElimination = item.Hints > 0 && item.Question.Hints.IsEmpty;
        if (!usedElimination)
        {
            return null;
        }

        var wrongIndexes = ListWrongOptions(item);
        if (wrongIndexes.Length < MinWrongOptions)
        {
            return null;
        }

        // Choose by the file's order, so that the option's place on the screen gives nothing away.
        return wrongIndexes.MaxBy(index => item.OptionOrder[index]);
    }

    private static int[] ListWrongOptions(SessionItem item)
    {
        if (item.Question is not ChoiceQuestion choice)
        {
            return [];
        }

        var indexes = Enumerable.Range(0, item.OptionOrder.Length);
        return [.. indexes.Where(index => !choice.Options[item.OptionOrder[index]].IsRight)];
    }
}
