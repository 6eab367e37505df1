using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>The difference between two texts of one question, and whether one ranking can hold both.</summary>
/// <remarks>It doesn't decide which answers a new key scores. <see cref="KeyHistory"/> does.</remarks>
internal sealed class QuestionEdit
{
    public QuestionEdit(Question before, Question after, SetPart? part)
    {
        Before = before;
        After = after;
        var edits = TextComparison.PairVariants(before, after).Select(pair => Classify(pair.Before, pair.After));
        var edit = edits.MaxBy(edit => edit.Effect)! with { Part = part, QuestionId = before.Id };
        if (edit.Effect != EditEffect.Separate && TextComparison.ChangesKey(before, after))
        {
            var key = new TextChange(
                QuestionContent.DescribeKey(before), QuestionContent.DescribeKey(after), IsReplacement: true);
            edit = edit with { Effect = EditEffect.Rescored, Note = "New correct answer", Texts = edit.Texts.Add(key) };
        }

        Summary = edit;
    }

    public Question Before { get; }

    public Question After { get; }

    public SetEdit Summary { get; private set; }

    /// <summary>Determines whether candidates see the same in both texts, and get the same scores.</summary>
    public static bool AsksTheSame(Question before, Question after) =>
        new QuestionEdit(before, after, part: null).Summary.Effect == EditEffect.None;

    /// <summary>Offers an update for notes that no revision has brought to the test, such as those of a copy.</summary>
    /// <param name="revised">The test's text, with its revision.</param>
    public void CompareNotes(Question revised)
    {
        if (Summary.Effect == EditEffect.None && QuestionContent.GetNotes(revised) != QuestionContent.GetNotes(After))
        {
            Summary = Summary with { Effect = EditEffect.Comparable, Note = "New model answer or explanation" };
        }
    }

    private static SetEdit Classify(Question before, Question after)
    {
        var edit = CompareWording(before, after);
        return FindStructuralChange(before, after) is { } note
            ? edit with { Effect = EditEffect.Separate, Note = note }
            : edit;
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

        if (!HasSameVariants(before, after))
        {
            return "Variants changed";
        }

        var hasSameNumbers = QuestionContent.ListNumbers(before)
            .SequenceEqual(QuestionContent.ListNumbers(after), StringComparer.Ordinal);
        return hasSameNumbers ? null : "A number changed";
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
}
