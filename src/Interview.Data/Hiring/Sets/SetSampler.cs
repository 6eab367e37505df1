using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Interview.Practice.Drawing;
using Interview.Practice.Hiring;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets;

/// <summary>Picks a candidate's questions, deterministically for a given seed.</summary>
internal static class SetSampler
{
    /// <summary>
    /// The gap between the seeds of a candidate's selections. It exceeds the number of parts in any set.
    /// </summary>
    private const ulong SeedStep = 1 << 20;

    /// <summary>Generates an unpredictable seed.</summary>
    public static ulong GenerateSeed() =>
        BinaryPrimitives.ReadUInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>
    /// Makes a few random selections and returns the one whose expected score is closest to the average.
    /// </summary>
    /// <param name="share">Returns a question's expected score, as a fraction of its points.</param>
    public static ImmutableArray<ImmutableArray<SnapshotItem>> PickBalanced(
        SetSnapshot set, ulong seed, Func<SnapshotItem, double> share)
    {
        var average = set.Definition.Sections.Sum(section => section.Parts.Sum(part => ComputeAverage(section, part)));
        var selections = Enumerable.Range(0, DrawBalancing.Draws)
            .Select(number => Pick(set, unchecked(seed + ((ulong)number * SeedStep))));
        return DrawBalancing.Balanced(selections, ComputeExpectedScore, average);

        double ComputeAverage(SetSection section, SetPart part)
        {
            if (part is DrawnPart draw)
            {
                return set.GetPoints(section, draw) * draw.Count * GetPool(set, draw).Average(share);
            }

            var fixedItems = set.Items.Where(item => part.IsQuestion(item.Question));
            return set.GetPoints(section, part) * fixedItems.Sum(share);
        }

        double ComputeExpectedScore(ImmutableArray<ImmutableArray<SnapshotItem>> sections) =>
            sections.Select((items, index) => items.Sum(item => set.GetPoints(index, item) * share(item))).Sum();
    }

    /// <summary>Returns all questions that a draw can give a candidate.</summary>
    public static IReadOnlyList<SnapshotItem> GetPool(SetSnapshot set, DrawnPart draw)
    {
        var taken = GetFixedGroups(set.Definition);
        return draw.GetPool(
            set.Items.Where(item => draw.Matches(item)
                && !taken.Contains(set.Definition.GetExclusionGroup(item.Question))),
            item => item.IsPublic);
    }

    /// <summary>Picks each section's questions, in the order they'll be asked.</summary>
    public static ImmutableArray<ImmutableArray<SnapshotItem>> Pick(SetSnapshot set, ulong seed)
    {
        var definition = set.Definition;
        var items = set.Items.ToDictionary(item => item.Question, StringComparer.Ordinal);
        var taken = GetFixedGroups(definition);
        var sections = new List<ImmutableArray<SnapshotItem>>();
        var row = 0;
        foreach (var section in definition.Sections)
        {
            var picked = new List<SnapshotItem>();
            foreach (var part in section.Parts)
            {
                // Each draw gets its own seed.
                seed++;
                if (part is FixedPart fixedPart)
                {
                    picked.Add(items[fixedPart.Question] with { Row = row });
                }
                else if (part is DrawnPart draw)
                {
                    picked.AddRange(Draw(set, draw, taken, seed).Select(item => item with { Row = row }));
                }

                row++;
            }

            if (section.IsShuffled)
            {
                picked = [.. OptionOrder.Shuffled(seed, picked.Count).Select(index => picked[index])];
            }

            sections.Add([.. picked]);
        }

        return [.. sections];
    }

    /// <summary>Returns the exclusion groups of the questions that everyone gets.</summary>
    private static HashSet<string> GetFixedGroups(SetDefinition definition) => definition.Sections
        .SelectMany(section => section.Parts).OfType<FixedPart>()
        .Select(part => definition.GetExclusionGroup(part.Question)).ToHashSet(StringComparer.Ordinal);

    private static List<SnapshotItem> Draw(SetSnapshot set, DrawnPart draw, HashSet<string> taken, ulong seed)
    {
        var pool = set.Items.Where(draw.Matches).ToList();
        var drawn = new List<SnapshotItem>();

        // The least seen items come first, so counting public questions as seen makes them the last resort.
        var shuffled = Pool.Draw(pool, pool.Count, timesSeen: item => item.IsPublic && !draw.TakesPublic ? 1 : 0, seed);
        foreach (var item in shuffled)
        {
            if (drawn.Count < draw.Count && taken.Add(set.Definition.GetExclusionGroup(item.Question)))
            {
                drawn.Add(item with { Points = draw.Points });
            }
        }

        return drawn;
    }
}
