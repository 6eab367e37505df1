using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Upgrades;

/// <summary>Examines how release 1.2.0 paired the parts of two texts, given as each old part's new index.</summary>
internal static class GuessedPairs
{
    private const int MinSharedWords = 2;

    /// <summary>
    /// Finds a correct option that was paired with a different, wrong one, while a wrong one was paired with a
    /// different, correct one. Exchanging their partners gives both answers back the score that they earned.
    /// </summary>
    public static ImmutableArray<int> UndoSwaps(Question before, Question after, ImmutableArray<int> moves)
    {
        if (before is not ChoiceQuestion oldChoice || after.DrawLike(before) is not ChoiceQuestion newChoice)
        {
            return moves;
        }

        var flipped = ListFlipped(oldChoice, newChoice, moves).ToLookup(index => oldChoice.Options[index].IsRight);
        foreach (var (right, wrong) in flipped[true].Zip(flipped[false]))
        {
            // The member may instead have reworded both options and changed the key, so the wording must be clear.
            var stored = CountSharedWords(right, moves[right]) + CountSharedWords(wrong, moves[wrong]);
            var exchanged = CountSharedWords(right, moves[wrong]) + CountSharedWords(wrong, moves[right]);
            if (exchanged >= MinSharedWords && exchanged > 2 * stored)
            {
                moves = moves.SetItem(right, moves[wrong]).SetItem(wrong, moves[right]);
            }
        }

        return moves;

        int CountSharedWords(int oldIndex, int newIndex) => ListWords(oldChoice.Options[oldIndex])
            .Intersect(ListWords(newChoice.Options[newIndex]), StringComparer.OrdinalIgnoreCase)
            .Count();
    }

    /// <summary>Determines whether a score can depend on two parts with different texts being the same.</summary>
    public static bool AffectScores(Question before, Question after, ImmutableArray<int> moves)
    {
        var variant = after.DrawLike(before) ?? after;
        if (before is ChoiceQuestion oldChoice && variant is ChoiceQuestion newChoice)
        {
            return ListFlipped(oldChoice, newChoice, moves).Any();
        }

        var newParts = QuestionPart.Extract(variant);
        return QuestionPart.Extract(before).Zip(moves)
            .Any(pair => pair.First.Text != newParts.ElementAtOrDefault(pair.Second)?.Text);
    }

    /// <summary>Lists the old options whose partner has both another text and the opposite key.</summary>
    private static IEnumerable<int> ListFlipped(
        ChoiceQuestion before, ChoiceQuestion after, ImmutableArray<int> moves) =>
        from pair in moves.Index()
        let oldOption = before.Options[pair.Index]
        let newOption = after.Options[pair.Item]
        where oldOption.IsRight != newOption.IsRight && oldOption.Text.Html != newOption.Text.Html
        select pair.Index;

    private static string[] ListWords(ChoiceOption option) =>
        option.Text.Plain.Split([' ', '\n', '.', ','], StringSplitOptions.RemoveEmptyEntries);
}
