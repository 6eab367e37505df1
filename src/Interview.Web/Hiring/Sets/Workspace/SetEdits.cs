using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>The edits of a set's page. Rearranging rows or sections never changes points or the time limit.</summary>
internal static class SetEdits
{
    private const int DefaultMinutes = 30;

    public static SetDefinition WithSection(this SetDefinition set, int index, SetSection section) =>
        set with { Sections = set.Sections.SetItem(index, section) };

    /// <summary>The time limit is stored as the sum of the sections' minutes, so the first section gets all.</summary>
    public static SetDefinition WithTimeLimit(this SetDefinition set, int minutes) => set with
    {
        Sections = [.. set.Sections.Select((section, index) => section with { Minutes = index == 0 ? minutes : 0 })],
    };

    public static SetDefinition AddSection(this SetDefinition set) =>
        set with { Sections = set.Sections.Add(CreateSection(set)) };

    public static SetDefinition Append(this SetDefinition set, IEnumerable<SetPart> parts) =>
        set.WithParts(set.Sections.Length - 1, set.Sections[^1].Parts.AddRange(parts));

    /// <summary>Replaces a row with any number of parts.</summary>
    public static SetDefinition Replace(this SetDefinition set, SetRow row, params IEnumerable<SetPart> parts) =>
        set.WithParts(row.Section, set.Sections[row.Section].Parts.RemoveAt(row.Index).InsertRange(row.Index, parts));

    /// <summary>Puts a copy in the place of a public or shared question, and keeps it apart from the original.</summary>
    public static SetDefinition ReplaceWithCopy(this SetDefinition set, SetRow row, string copy)
    {
        var part = (FixedPart)row.Part;
        var replaced = set.Replace(row, part with { Question = copy, CopyOf = part.CopyOf ?? row.Key });
        var isInGroup = set.Apart.Any(group => group.Contains(row.Key, StringComparer.Ordinal));
        return isInGroup || replaced.MayAsk(row.Question!) ? replaced.KeepApart([row.Key, copy]) : replaced;
    }

    public static SetDefinition Move(this SetDefinition set, SetRow row, int section, int index)
    {
        var without = set.Replace(row);
        var target = without.Sections[section];
        var hasSameDefault = target.Points.Equals(set.Sections[row.Section].Points);
        var part = hasSameDefault ? row.Part : row.Part with { Points = row.Points };
        return without.WithParts(section, target.Parts.Insert(Math.Min(index, target.Parts.Length), part));
    }

    /// <summary>Returns where a row lands one step up or down, which may be in another section.</summary>
    public static (int Section, int Index) FindNeighbor(this SetDefinition set, SetRow row, int step)
    {
        var index = row.Index + step;
        if (index >= 0 && index < set.Sections[row.Section].Parts.Length)
        {
            return (row.Section, index);
        }

        if (set.Sections.ElementAtOrDefault(row.Section + step) is not { } section)
        {
            return (row.Section, row.Index);
        }

        return (row.Section + step, step < 0 ? section.Parts.Length : 0);
    }

    public static SetDefinition StartSectionAt(this SetDefinition set, SetRow row)
    {
        var section = set.Sections[row.Section];
        var added = section with { Title = CreateSection(set).Title, Minutes = 0, Parts = section.Parts[row.Index..] };
        var shortened = set.WithParts(row.Section, section.Parts[..row.Index]);
        return set with { Sections = shortened.Sections.Insert(row.Section + 1, added) };
    }

    public static SetDefinition MoveSectionUp(this SetDefinition set, int index) =>
        set with { Sections = set.Sections.RemoveAt(index).Insert(index - 1, set.Sections[index]) };

    /// <summary>Moves a section's rows into the one above, or the first section's into the one below.</summary>
    public static SetDefinition RemoveHeading(this SetDefinition set, int index, IEnumerable<SetRow> rows)
    {
        var neighborIndex = index == 0 ? 1 : index - 1;
        var neighbor = set.Sections[neighborIndex];
        var parts = rows.Where(row => row.Section == index).Select(row => row.Part with { Points = row.Points });
        var merged = neighbor with
        {
            Minutes = neighbor.Minutes + set.Sections[index].Minutes,
            Parts = neighbor.Parts.InsertRange(index == 0 ? 0 : neighbor.Parts.Length, parts),
        };
        return set with { Sections = set.Sections.SetItem(neighborIndex, merged).RemoveAt(index) };
    }

    /// <summary>Puts questions into one group, along with all that any of them is already kept apart from.</summary>
    public static SetDefinition KeepApart(this SetDefinition set, ImmutableArray<string> ids)
    {
        var joined = set.Apart.Where(group => group.Intersect(ids, StringComparer.Ordinal).Any()).ToList();
        var members = joined.SelectMany(group => group).Union(ids, StringComparer.Ordinal);
        return set with { Apart = set.Apart.RemoveAll(joined.Contains).Add([.. members]) };
    }

    public static SetDefinition StopKeepingApart(this SetDefinition set, string id) => set with
    {
        Apart =
        [
            .. set.Apart.Select(group => group.Remove(id, StringComparer.Ordinal)).Where(group => group.Length > 1),
        ],
    };

    private static SetDefinition WithParts(this SetDefinition set, int index, ImmutableArray<SetPart> parts) =>
        set.WithSection(index, set.Sections[index] with { Parts = parts });

    private static SetSection CreateSection(SetDefinition set) => set.Sections.IsEmpty
        ? new SetSection("Questions", Points: 1, DefaultMinutes, IsShuffled: false, [])
        : new SetSection($"Section {set.Sections.Length + 1}", Points: 1, Minutes: 0, IsShuffled: false, []);
}
