using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Hiring.Reports;

/// <summary>Pairs the options or other parts of two texts of a question.</summary>
/// <remarks>A score depends only on equal texts, and on the pairs that a member confirmed.</remarks>
internal sealed class PartMatch
{
    /// <summary>A part that's less similar than this to its counterpart is probably another one.</summary>
    private const double MinRewordingSimilarity = 0.5;

    private readonly List<(ImmutableArray<QuestionPart> Before, ImmutableArray<QuestionPart> After)> _variants;
    private readonly ImmutableArray<QuestionPart> _before;
    private readonly ImmutableArray<QuestionPart> _after;
    private readonly Dictionary<int, int> _indexes = [];
    private readonly HashSet<int> _replaced = [];

    private PartMatch(IEnumerable<(Question Before, Question After)> variants)
    {
        _variants = [.. variants.Select(pair => (QuestionPart.Extract(pair.Before), QuestionPart.Extract(pair.After)))];
        (_before, _after) = _variants[0];
    }

    /// <summary>Maps each paired part's old index to its new one.</summary>
    public IReadOnlyDictionary<int, int> Indexes => _indexes;

    /// <summary>The parts that the new text lacks in the same words. Only <see cref="Suggest"/> lists them.</summary>
    public ImmutableArray<RewordedPart> Reworded { get; private set; } = [];

    public int NewPartCount => _after.Length;

    /// <summary>Whether a suggested pair has so little in common that the part was probably replaced.</summary>
    public bool HasReplacement => _replaced.Count > 0;

    /// <summary>The <see cref="Indexes"/> without those of the parts that were probably replaced.</summary>
    public Dictionary<int, int> AlikeIndexes => _indexes.ExceptBy(_replaced, pair => pair.Key).ToDictionary();

    /// <summary>Pairs the parts with equal texts, and then those that look most alike.</summary>
    /// <param name="variants">The two texts, once for each variant in which their parts have to be equal.</param>
    public static PartMatch Suggest(IReadOnlyList<(Question Before, Question After)> variants)
    {
        var match = new PartMatch(variants);
        match.PairEqualTexts();
        match.Reworded = match.ListUnpaired();
        match.PairSimilarTexts();
        return match;
    }

    /// <summary>Pairs the parts as an earlier re-scoring did.</summary>
    /// <param name="stored">Its pairs, from old to new index. They may leave out the parts with equal texts.</param>
    public static PartMatch Restore(Question before, Question after, IReadOnlyDictionary<int, int> stored)
    {
        var match = new PartMatch([(before, after)]);
        if (stored.Count < match._before.Length)
        {
            match.PairEqualTexts();
        }

        match.PairIndexes(stored);
        return match;
    }

    /// <summary>Returns those of the pairs that lead from a reworded part to one of its choices.</summary>
    public Dictionary<int, int> KeepReworded(IReadOnlyDictionary<int, int> pairs) => Reworded
        .Where(reworded => pairs.TryGetValue(reworded.Part.Index, out var index)
            && reworded.Choices.Any(choice => choice.Index == index))
        .ToDictionary(reworded => reworded.Part.Index, reworded => pairs[reworded.Part.Index]);

    /// <summary>Computes the Dice coefficient of two texts' pairs of adjacent letters, from 0 to 1.</summary>
    private static double ComputeSimilarity(string first, string second)
    {
        var firstPairs = first.Zip(first.Skip(1)).ToHashSet();
        var secondPairs = second.Zip(second.Skip(1)).ToHashSet();
        return 2.0 * firstPairs.Count(secondPairs.Contains) / Math.Max(1, firstPairs.Count + secondPairs.Count);
    }

    private void PairEqualTexts()
    {
        // Options can differ only in their markup, such as two listings with different indentation.
        Pair((oldPart, newPart) => AreEqual(oldPart, newPart, part => part.Markup));
        Pair((oldPart, newPart) => AreEqual(oldPart, newPart, part => part.Text));

        // Identical parts, such as gaps between the same words, can be told apart only while they stay in place.
        Pair((oldPart, newPart) => oldPart.Index == newPart.Index && AreEqual(oldPart, newPart, part => part.Markup));
    }

    private bool AreEqual(QuestionPart oldPart, QuestionPart newPart, Func<QuestionPart, string> getText) =>
        _variants.TrueForAll(parts => getText(parts.Before[oldPart.Index]) == getText(parts.After[newPart.Index]));

    private void PairSimilarTexts()
    {
        var pairs =
            from reworded in Reworded
            from choice in reworded.Choices
            let similarity = ComputeSimilarity(reworded.Part.Text, choice.Text)
            orderby similarity descending, Math.Abs(reworded.Part.Index - choice.Index)
            select (Old: reworded.Part.Index, New: choice.Index, similarity);
        foreach (var (oldIndex, newIndex, similarity) in pairs)
        {
            var isPaired = !_indexes.ContainsValue(newIndex) && _indexes.TryAdd(oldIndex, newIndex);
            if (isPaired && similarity < MinRewordingSimilarity)
            {
                _replaced.Add(oldIndex);
            }
        }
    }

    private void PairIndexes(IReadOnlyDictionary<int, int> pairs) =>
        Pair((oldPart, newPart) => pairs.TryGetValue(oldPart.Index, out var index) && index == newPart.Index);

    /// <summary>Pairs each remaining part that has exactly one counterpart, which has no other.</summary>
    private void Pair(Func<QuestionPart, QuestionPart, bool> isSame)
    {
        var pairs = ListUnpaired()
            .SelectMany(unpaired => unpaired.Choices, (unpaired, choice) => (Old: unpaired.Part, New: choice))
            .Where(pair => isSame(pair.Old, pair.New))
            .ToList();
        foreach (var (oldPart, newPart) in pairs)
        {
            if (pairs.Count(other => other.Old == oldPart || other.New == newPart) == 1)
            {
                _indexes[oldPart.Index] = newPart.Index;
            }
        }
    }

    private ImmutableArray<RewordedPart> ListUnpaired()
    {
        var newParts = _after.RemoveAll(part => _indexes.ContainsValue(part.Index));
        return
        [
            .. _before.Where(part => !_indexes.ContainsKey(part.Index))
                .Select(part => new RewordedPart(part, newParts.RemoveAll(other => other.IsRow != part.IsRow)))
                .Where(unpaired => !unpaired.Choices.IsEmpty),
        ];
    }
}
