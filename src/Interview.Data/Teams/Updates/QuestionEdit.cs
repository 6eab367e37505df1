using System.Collections.Immutable;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;

namespace Interview.Data.Teams.Updates;

/// <summary>Two texts of one question, and what the difference means for results.</summary>
internal sealed class QuestionEdit
{
    /// <summary>Each variant has to be parsed, so only a sample is compared.</summary>
    private const int MaxVariants = 16;

    public QuestionEdit(Question before, Question after, SetPart part)
    {
        Before = before;
        After = after;
        var edits = ListVariants().Select(pair => Classify(pair.Before, pair.After));
        Summary = edits.MaxBy(edit => edit.Effect)! with { Part = part, QuestionId = before.Id };
    }

    public Question Before { get; }

    public Question After { get; }

    public SetEdit Summary { get; }

    /// <summary>Returns the new index of each option or other part. The edit must be comparable.</summary>
    public ImmutableArray<int> MatchParts() => MatchParts(Before, After.DrawLike(Before) ?? After);

    /// <summary>Pairs the parts with equal texts, and then the reworded ones in their order.</summary>
    private static ImmutableArray<int> MatchParts(Question before, Question after)
    {
        var oldParts = QuestionPart.Extract(before);
        var unmatched = QuestionPart.Extract(after).ToList();
        var indexes = new int?[oldParts.Length];
        Pair((oldPart, newPart) => oldPart.IsRow == newPart.IsRow && oldPart.Text == newPart.Text);
        Pair((_, _) => true);
        return [.. indexes.OfType<int>()];

        void Pair(Func<QuestionPart, QuestionPart, bool> isSame)
        {
            foreach (var part in oldParts.Where(part => indexes[part.Index] is null))
            {
                indexes[part.Index] = unmatched.Find(other => isSame(part, other))?.Index;
                unmatched.RemoveAll(other => other.Index == indexes[part.Index]);
            }
        }
    }

    private static SetEdit Classify(Question before, Question after)
    {
        var edit = CompareWording(before, after);
        if (FindStructuralChange(before, after) is { } note)
        {
            return edit with { Effect = EditEffect.Separate, Note = note };
        }

        var isReordered = MatchParts(before, after).Index().Any(pair => pair.Index != pair.Item);
        if (!isReordered && QuestionContent.GetKey(before) == QuestionContent.GetKey(after))
        {
            return edit;
        }

        var key = new TextChange(
            QuestionContent.DescribeKey(before), QuestionContent.DescribeKey(after), IsReplacement: true);
        if (key.Before == key.After)
        {
            return edit with { Effect = EditEffect.Rescored, Note = "Options reordered" };
        }

        return edit with { Effect = EditEffect.Rescored, Note = "New correct answer", Texts = edit.Texts.Add(key) };
    }

    private static SetEdit CompareWording(Question before, Question after)
    {
        var texts = QuestionContent.ListTexts(before)
            .Zip(QuestionContent.ListTexts(after), (oldText, newText) => new TextChange(oldText, newText))
            .Where(text => text.Before != text.After)
            .ToImmutableArray();
        if (texts.IsEmpty && QuestionContent.GetMarkup(before) == QuestionContent.GetMarkup(after))
        {
            return new SetEdit(EditEffect.None, after.Title, Note: "");
        }

        return new SetEdit(EditEffect.Comparable, after.Title, texts.IsEmpty ? "Formatting changed" : "")
        {
            Texts = texts,
            IsReworded = true,
            ChangesNumber = !QuestionContent.ListNumbers(before)
                .SequenceEqual(QuestionContent.ListNumbers(after), StringComparer.Ordinal),
        };
    }

    private static string? FindStructuralChange(Question before, Question after)
    {
        if (before.Kind != after.Kind)
        {
            return "Different kind of question";
        }

        if (CountParts(before) != CountParts(after))
        {
            return "Different number of options";
        }

        if (QuestionContent.GetRubric(before) != QuestionContent.GetRubric(after))
        {
            return "Rubric changed";
        }

        if (QuestionContent.GetSetup(before) != QuestionContent.GetSetup(after))
        {
            return "Code or settings changed";
        }

        return HasSameVariants(before, after) ? null : "Variants changed";
    }

    private static (int Parts, int Rows, int? Words) CountParts(Question question)
    {
        var parts = QuestionPart.Extract(question);
        return (parts.Length, parts.Count(part => part.IsRow), (question as ClozeQuestion)?.Words.Length);
    }

    private static bool HasSameVariants(Question before, Question after)
    {
        var oldVariants = before.Family?.InOrder(seed: 0) ?? [];
        var newVariants = after.Family?.InOrder(seed: 0) ?? [];
        return oldVariants.SelectMany(text => text.Varied).SequenceEqual(newVariants.SelectMany(text => text.Varied));
    }

    private IEnumerable<(Question Before, Question After)> ListVariants() =>
        from seed in Enumerable.Range(1, Before.Family is null ? 1 : MaxVariants)
        let variant = Before.Draw((ulong)seed)
        select (variant, After.DrawLike(variant) ?? After);
}
