using Interview.Questions;
using Interview.Questions.Kinds.Cloze;

namespace Interview.Data.Hiring.Reports;

/// <summary>Compares two texts of one question.</summary>
internal static class TextComparison
{
    /// <summary>Each variant has to be parsed, so only a sample is compared.</summary>
    private const int MaxVariants = 16;

    /// <summary>Determines whether a text asks this variant of another, to the letter.</summary>
    public static bool HasVariant(Question text, Question variant)
    {
        if (text.ContentHash == variant.ContentHash)
        {
            return true;
        }

        return text.DrawLike(variant) is { } other && IsSameVariant(variant, other);
    }

    /// <summary>Determines whether both have the same prompt and options, to the letter.</summary>
    public static bool IsSameWording(Question before, Question after) =>
        before.ContentHash == after.ContentHash
        || PairVariants(before, after).TrueForAll(pair => IsSameVariant(pair.Before, pair.After));

    /// <summary>Determines whether two variants have the same wording, and the same correct answers.</summary>
    public static bool IsSameVariantAndKey(Question before, Question after) =>
        IsSameVariant(before, after) && !ChangesKey([(before, after)]);

    /// <summary>Determines whether other answers are correct, if the parts that look alike are the same.</summary>
    public static bool ChangesKey(Question before, Question after) => ChangesKey(PairVariants(before, after));

    /// <summary>Pairs a sample of the first text's variants with those of the second.</summary>
    public static List<(Question Before, Question After)> PairVariants(Question before, Question after) =>
    [
        .. from seed in Enumerable.Range(1, before.Family is null ? 1 : MaxVariants)
           let variant = before.Draw((ulong)seed)
           select (variant, after.DrawLike(variant) ?? after),
    ];

    private static bool ChangesKey(List<(Question Before, Question After)> variants)
    {
        // A gap's text is only the words around it, so other words don't make it another answer.
        var match = PartMatch.Suggest(variants);
        var moves = variants[0].Before is ClozeQuestion ? match.Indexes : match.AlikeIndexes;
        return variants.Exists(pair =>
            QuestionContent.GetKey(pair.Before, index => moves.GetValueOrDefault(index, -1))
            != QuestionContent.GetKey(pair.After, index => index));
    }

    private static bool IsSameVariant(Question before, Question after)
    {
        if (before.Kind != after.Kind || QuestionContent.GetStem(before) != QuestionContent.GetStem(after))
        {
            return false;
        }

        var oldChoices = QuestionContent.ListChoices(before);
        var newChoices = QuestionContent.ListChoices(after);

        // Options are shuffled for each candidate, unless one refers to another by its place.
        if (!before.KeepsOrder && !after.KeepsOrder)
        {
            oldChoices.Sort(StringComparer.Ordinal);
            newChoices.Sort(StringComparer.Ordinal);
        }

        return oldChoices.SequenceEqual(newChoices, StringComparer.Ordinal);
    }
}
