using System.Collections.Immutable;

namespace Interview.Data.Hiring.Sets;

/// <summary>A difference between two versions of a question set.</summary>
public closed record SetChange
{
    /// <summary>Lists the changes between two versions: sections, questions, order, and exclusion groups.</summary>
    public static ImmutableArray<SetChange> Between(SetSnapshot before, SetSnapshot after)
    {
        var oldDefinition = before.Definition;
        var newDefinition = after.Definition;
        var sections = MatchPairs([.. oldDefinition.Sections], [.. newDefinition.Sections], HasSameTitle, SharesPart);

        // Renaming a section doesn't count as moving its questions.
        var renamed = ListEntries(before).ConvertAll(entry => entry with
        {
            Section = sections.Where(pair => pair.Before?.Title == entry.Section)
                .Select(pair => pair.After?.Title)
                .FirstOrDefault() ?? entry.Section,
        });
        var removedGroups = DiffExclusionGroups(oldDefinition, without: newDefinition);
        var addedGroups = DiffExclusionGroups(newDefinition, without: oldDefinition);
        return
        [
            .. sections.Where(pair => GetSettings(pair.Before) != GetSettings(pair.After))
                .Select(pair => new SectionChange(pair.Before, pair.After)),
            .. MatchPairs(renamed, ListEntries(after), (a, b) => a == b, (a, b) => a.Subject == b.Subject)
                .Where(pair => pair.Before != pair.After)
                .Select(pair => new PartChange(pair.Before, pair.After)),
            .. ListOrderChanges(sections, newDefinition),
            .. removedGroups.Select(ids => new ExclusionChange(ids, IsApart: false)),
            .. addedGroups.Select(ids => new ExclusionChange(ids, IsApart: true)),
        ];

        static bool HasSameTitle(SetSection a, SetSection b) => a.Title == b.Title;

        static bool SharesPart(SetSection a, SetSection b) => a.Parts.Intersect(b.Parts).Any();
    }

    private static (string, int, bool)? GetSettings(SetSection? section) =>
        section is null ? null : (section.Title, section.Minutes, section.IsShuffled);

    /// <summary>
    /// Pairs each old item with an identical new one, or else a similar one, then lists the added items.
    /// </summary>
    private static List<(T? Before, T? After)> MatchPairs<T>(
        List<T> oldItems, List<T> newItems, Func<T, T, bool> isSame, Func<T, T, bool> isAlike)
        where T : class
    {
        var unmatched = newItems.ToList();
        var pairs = new List<(T? Before, T? After)>();
        foreach (var item in oldItems)
        {
            pairs.Add((item, TakeMatch(item, isSame)));
        }

        for (var index = 0; index < oldItems.Count; index++)
        {
            if (pairs[index].After is null)
            {
                pairs[index] = (oldItems[index], TakeMatch(oldItems[index], isAlike));
            }
        }

        foreach (var added in unmatched)
        {
            pairs.Add((null, added));
        }

        return pairs;

        T? TakeMatch(T item, Func<T, T, bool> fits)
        {
            var match = unmatched.Find(other => fits(item, other));
            if (match is not null)
            {
                unmatched.Remove(match);
            }

            return match;
        }
    }

    private static IEnumerable<OrderChange> ListOrderChanges(
        List<(SetSection? Before, SetSection? After)> sections, SetDefinition newDefinition)
    {
        var inBoth = sections.Where(pair => pair is (not null, not null)).ToList();
        if (IsReordered([.. inBoth.Select(pair => pair.After!)], newDefinition.Sections))
        {
            yield return new OrderChange(Section: null);
        }

        foreach (var (_, after) in inBoth.Where(pair => IsReordered(pair.Before!.Parts, pair.After!.Parts)))
        {
            yield return new OrderChange(after!.Title);
        }
    }

    /// <summary>Determines whether the items that are in both lists come in a different order.</summary>
    private static bool IsReordered<T>(ImmutableArray<T> oldItems, ImmutableArray<T> newItems) =>
        !oldItems.Intersect(newItems).SequenceEqual(newItems.Intersect(oldItems));

    private static IEnumerable<ImmutableArray<string>> DiffExclusionGroups(
        SetDefinition definition, SetDefinition without) =>
        definition.Apart.Where(
            ids => !without.Apart.Any(other => other.ToHashSet(StringComparer.Ordinal).SetEquals(ids)));

    private static List<SetEntry> ListEntries(SetSnapshot set)
    {
        var hashes = set.Items.ToDictionary(item => item.Question, item => item.ContentHash, StringComparer.Ordinal);
        return
        [
            .. set.Definition.Sections.SelectMany(section => section.Parts, (section, part) => new SetEntry(
                section.Title,
                set.GetPoints(section, part),
                part with { Points = null, Minutes = null },
                part is FixedPart question ? hashes.GetValueOrDefault(question.Question) : null)),
        ];
    }
}

/// <summary>A question or random draw that was added, removed, or changed. At least one side isn't null.</summary>
/// <param name="Before">The old value, or null if added.</param>
/// <param name="After">The new value, or null if removed.</param>
public sealed record PartChange(SetEntry? Before, SetEntry? After) : SetChange;

/// <summary>A section that was added or removed, or whose title, time, or shuffling changed.</summary>
/// <param name="Before">The old value, or null if added.</param>
/// <param name="After">The new value, or null if removed.</param>
public sealed record SectionChange(SetSection? Before, SetSection? After) : SetChange;

/// <summary>A reordering of a set's sections, or of the questions in one section.</summary>
/// <param name="Section">The title of the reordered section, or null if the sections themselves were reordered.</param>
public sealed record OrderChange(string? Section) : SetChange;

/// <summary>A group of mutually exclusive questions that was added or removed.</summary>
/// <param name="Questions">Their ids.</param>
/// <param name="IsApart">True if the questions are now mutually exclusive; false if they no longer are.</param>
public sealed record ExclusionChange(ImmutableArray<string> Questions, bool IsApart) : SetChange;

/// <summary>A question or random draw in a set, flattened for comparing versions.</summary>
/// <param name="Section">The title of its section.</param>
/// <param name="Points">What each question is worth.</param>
/// <param name="Part">The question or the draw.</param>
/// <param name="ContentHash">The hash of the question's version, or null for a draw.</param>
public sealed record SetEntry(string Section, double Points, SetPart Part, string? ContentHash)
{
    /// <summary>The key that identifies this entry across versions.</summary>
    internal string Subject => Part switch
    {
        FixedPart question => question.Question,
        DrawnPart draw => $"draw {draw.ReservedPool ?? draw.Topic}",
    };
}
