using System.Collections.Immutable;
using System.Text.Json;

namespace Interview.Data.Hiring.Sets;

/// <summary>A three-way merge of two people's changes to the draft of a question set.</summary>
public sealed class SetMerge
{
    private SetMerge(SetDraft basis, SetDraft mine, SetDraft theirs)
    {
        Draft = new SetDraft(
            MergeValue(basis.Title, mine.Title, theirs.Title),
            new SetDefinition(
                MergeSections(basis.Definition.Sections, mine.Definition.Sections, theirs.Definition.Sections),
                MergeList(basis.Definition.Apart, mine.Definition.Apart, theirs.Definition.Apart)));
    }

    /// <summary>The merged draft. In a conflict, "mine" wins.</summary>
    public SetDraft Draft { get; }

    /// <summary>Whether a change in "theirs" was overridden.</summary>
    public bool HasConflict { get; private set; }

    /// <summary>Merges two drafts that share a base draft.</summary>
    public static SetMerge Compute(SetDraft basis, SetDraft mine, SetDraft theirs) => new(basis, mine, theirs);

    /// <summary>Compares two values deeply, because record equality compares arrays by reference.</summary>
    public static bool AreEqual<T>(T first, T other) =>
        JsonSerializer.Serialize(first) == JsonSerializer.Serialize(other);

    private static bool Contains<T>(ImmutableArray<T> list, T item) => list.Any(other => AreEqual(other, item));

    /// <summary>Sections have no IDs, so they're matched by unchanged content, or else by position.</summary>
    /// <returns>The index of a base section in the edited list, or -1 if it was removed.</returns>
    private static int FindSectionIndex(ImmutableArray<SetSection> basis, int index, ImmutableArray<SetSection> edited)
    {
        var section = basis[index];
        if (index < edited.Length && edited[index].Title == section.Title)
        {
            return index;
        }

        var sections = edited.ToList();
        var withSameTitle = sections.FindIndex(other => other.Title == section.Title);
        if (withSameTitle >= 0)
        {
            return withSameTitle;
        }

        var withSameParts = sections.FindIndex(other => !other.Parts.IsEmpty && AreEqual(other.Parts, section.Parts));
        if (withSameParts >= 0)
        {
            return withSameParts;
        }

        return index < edited.Length && edited.Length >= basis.Length ? index : -1;
    }

    private T MergeValue<T>(T basis, T mine, T theirs)
    {
        if (AreEqual(basis, mine))
        {
            return theirs;
        }

        if (!AreEqual(basis, theirs) && !AreEqual(mine, theirs))
        {
            HasConflict = true;
        }

        return mine;
    }

    /// <summary>Applies my additions and removals to their list. Two different reorderings conflict.</summary>
    private ImmutableArray<T> MergeList<T>(ImmutableArray<T> basis, ImmutableArray<T> mine, ImmutableArray<T> theirs)
    {
        var removed = basis.Where(item => !Contains(mine, item)).ToImmutableArray();
        var added = mine.Where(item => !Contains(basis, item)).ToImmutableArray();
        var isOnlyMoved = removed.IsEmpty && added.IsEmpty;
        var isRemovedByBoth = removed.Any(item => !Contains(theirs, item));
        if (isOnlyMoved || AreEqual(basis, theirs) || isRemovedByBoth)
        {
            return MergeValue(basis, mine, theirs);
        }

        var merged = theirs.Where(item => !Contains(removed, item)).ToList();
        var endOfKept = mine.ToList().FindLastIndex(item => Contains(basis, item));
        foreach (var (index, item) in mine.Index()
            .Where(entry => Contains(added, entry.Item) && !Contains(theirs, entry.Item)))
        {
            // It goes after the item that it follows in my list. If they've changed that one, it keeps its position.
            var previous = index == 0 ? -1 : merged.FindIndex(other => AreEqual(other, mine[index - 1]));
            var position = previous >= 0 ? previous + 1 : Math.Min(index, merged.Count);
            merged.Insert(index > endOfKept ? merged.Count : position, item);
        }

        return [.. merged];
    }

    private ImmutableArray<SetSection> MergeSections(
        ImmutableArray<SetSection> basis, ImmutableArray<SetSection> mine, ImmutableArray<SetSection> theirs)
    {
        var isEditedInPlace = mine.Length >= basis.Length
            && basis.Index().All(section => FindSectionIndex(basis, section.Index, mine) == section.Index);
        if (!isEditedInPlace)
        {
            return MergeList(basis, mine, theirs);
        }

        var merged = theirs;
        foreach (var (index, section) in basis.Index().Where(entry => !AreEqual(entry.Item, mine[entry.Index])))
        {
            var theirIndex = FindSectionIndex(basis, index, theirs);
            if (theirIndex < 0)
            {
                HasConflict = true;
                merged = merged.Add(mine[index]);
            }
            else
            {
                merged = merged.SetItem(theirIndex, MergeSection(section, mine[index], theirs[theirIndex]));
            }
        }

        return merged.AddRange(mine[basis.Length..].Where(section => !Contains(theirs, section)));
    }

    private SetSection MergeSection(SetSection basis, SetSection mine, SetSection theirs) => new(
        MergeValue(basis.Title, mine.Title, theirs.Title),
        MergeValue(basis.Points, mine.Points, theirs.Points),
        MergeValue(basis.Minutes, mine.Minutes, theirs.Minutes),
        MergeValue(basis.IsShuffled, mine.IsShuffled, theirs.IsShuffled),
        MergeParts(basis.Parts, mine.Parts, theirs.Parts));

    /// <summary>An edited row keeps its position, instead of counting as removed and added.</summary>
    private ImmutableArray<SetPart> MergeParts(
        ImmutableArray<SetPart> basis, ImmutableArray<SetPart> mine, ImmutableArray<SetPart> theirs)
    {
        var edits = basis.Zip(mine).Where(pair => pair.First != pair.Second).ToList();
        var isEditedInPlace = basis.Length == mine.Length
            && edits.DistinctBy(edit => edit.First).Count() == edits.Count
            && edits.TrueForAll(edit => !mine.Contains(edit.First) && FindRow(edit.First) >= 0);
        if (!isEditedInPlace)
        {
            return MergeList(basis, mine, theirs);
        }

        var merged = theirs;
        foreach (var (before, edited) in edits)
        {
            var index = FindRow(before);
            merged = merged.SetItem(index, MergeRow(before, edited, theirs[index]));
        }

        return merged;

        // They may have given the same row other points or minutes.
        int FindRow(SetPart row) => theirs.Contains(row)
            ? theirs.IndexOf(row)
            : theirs.ToList().FindIndex(part => !basis.Contains(part) && part.AsksSame(row));
    }

    private SetPart MergeRow(SetPart basis, SetPart mine, SetPart theirs) => mine with
    {
        Points = MergeValue(basis.Points, mine.Points, theirs.Points),
        Minutes = MergeValue(basis.Minutes, mine.Minutes, theirs.Minutes),
    };
}

/// <summary>The editable title and definition of a question set.</summary>
/// <param name="Title">The set's title.</param>
public sealed record SetDraft(string Title, SetDefinition Definition);

/// <summary>The result of saving a change to a question set.</summary>
/// <param name="Stored">The currently stored draft.</param>
/// <param name="Refused">
/// After a conflict, the draft that overriding the other change would produce; null if saved.
/// </param>
public sealed record SetSaveResult(SetDraft Stored, SetDraft? Refused);
