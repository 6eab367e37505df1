using System.Collections.Immutable;

namespace Interview.Exchange.Items;

/// <summary>Builds a matching question from two sets. In the bank, each row has exactly one match.</summary>
internal static class Pairs
{
    /// <summary>Returns the rows, then the distractors. Swaps the sets if the rows are categories.</summary>
    /// <param name="rows">The first set, by the names that the file gives its parts.</param>
    /// <param name="partners">The same for the second set.</param>
    /// <param name="right">The names that belong together.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    /// <exception cref="UnreadableException">
    /// There are no correct pairs, or the relationship is many-to-many.
    /// </exception>
    public static ImmutableArray<ItemPart> Of(
        IReadOnlyDictionary<string, ItemPart> rows,
        IReadOnlyDictionary<string, ItemPart> partners,
        IEnumerable<(string Row, string Partner)> right,
        Action<string> lose)
    {
        var pairs = right.Where(pair => rows.ContainsKey(pair.Row) && partners.ContainsKey(pair.Partner))
            .Distinct()
            .ToList();
        if (pairs.Count == 0)
        {
            throw new UnreadableException("It doesn't specify a correct answer.");
        }

        if (HasOnePartnerEach(pairs))
        {
            return BuildRows(rows, partners, pairs, lose);
        }

        var swapped = pairs.ConvertAll(pair => (Row: pair.Partner, Partner: pair.Row));
        if (!HasOnePartnerEach(swapped))
        {
            throw new UnreadableException("One of its rows has several matches, and all but one would be lost.");
        }

        return BuildRows(partners, rows, swapped, lose);
    }

    private static bool HasOnePartnerEach(List<(string Row, string Partner)> pairs) =>
        pairs.DistinctBy(pair => pair.Row, StringComparer.Ordinal).Count() == pairs.Count;

    private static ImmutableArray<ItemPart> BuildRows(
        IReadOnlyDictionary<string, ItemPart> rows,
        IReadOnlyDictionary<string, ItemPart> partners,
        List<(string Row, string Partner)> pairs,
        Action<string> lose)
    {
        var partnerOf = pairs.ToDictionary(pair => pair.Row, pair => pair.Partner, StringComparer.Ordinal);
        if (partnerOf.Count < rows.Count)
        {
            lose("A row without a match was skipped.");
        }

        var taken = partnerOf.Values.ToHashSet(StringComparer.Ordinal);
        return
        [
            .. rows.Where(row => partnerOf.ContainsKey(row.Key))
                .Select(row => row.Value with { Partner = partners[partnerOf[row.Key]].Text }),
            .. partners.Where(partner => !taken.Contains(partner.Key))
                .Select(partner => new ItemPart("", Partner: partner.Value.Text)),
        ];
    }
}
