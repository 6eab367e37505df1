using System.Collections.Immutable;

namespace Interview.Data.Hiring.Sets;

/// <summary>A position in a set that's filled with one fixed or drawn question for every candidate.</summary>
/// <param name="Number">The zero-based index in the set. A shuffled section may ask it at a different position.</param>
/// <param name="Section">The index of its section, from 0.</param>
/// <param name="Points">The maximum points for the slot.</param>
/// <param name="Part">The fixed question or draw that fills the slot.</param>
public sealed record SetSlot(int Number, int Section, double Points, SetPart Part)
{
    /// <summary>The index of its part among those of all sections.</summary>
    internal int Row { get; init; }

    internal static ImmutableArray<SetSlot> ListForSet(SetSnapshot set)
    {
        var slots = new List<SetSlot>();
        var row = 0;
        foreach (var (sectionIndex, section) in set.Definition.Sections.Index())
        {
            foreach (var part in section.Parts)
            {
                var questionCount = part is DrawnPart draw ? draw.Count : 1;
                foreach (var number in Enumerable.Range(slots.Count, questionCount))
                {
                    slots.Add(new SetSlot(number, sectionIndex, set.GetPoints(section, part), part) { Row = row });
                }

                row++;
            }
        }

        return [.. slots];
    }

    /// <summary>Removes and returns the free slot that a question fills, or null if there's none.</summary>
    /// <param name="row">The row that it was picked for, or null if the attempt didn't record that.</param>
    internal static SetSlot? Take(List<SetSlot> free, int section, SnapshotItem item, int? row = null)
    {
        var index = free.FindIndex(slot => slot.Row == row || slot.Part.IsQuestion(item.Question));
        if (index < 0)
        {
            index = free.FindIndex(
                slot => slot.Section == section && slot.Part is DrawnPart draw && draw.Matches(item));
        }

        if (index < 0)
        {
            index = free.FindIndex(slot => slot.Section == section && slot.Part is DrawnPart);
        }

        if (index < 0)
        {
            return null;
        }

        var taken = free[index];
        free.RemoveAt(index);
        return taken;
    }
}
