using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Interview.Practice.Drawing;
using Interview.Questions;

namespace Interview.Data.Teams.Sets;

/// <summary>Picks what a candidate is asked; the same for the same seed.</summary>
internal static class SetDraw
{
    /// <summary>A seed that nobody can guess.</summary>
    public static ulong NewSeed() =>
        BinaryPrimitives.ReadUInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>The questions of each section, in the order in which they are asked.</summary>
    /// <remarks>Questions whose answer stands on this site are drawn only where there are too few others.</remarks>
    public static ImmutableArray<ImmutableArray<FrozenItem>> Pick(FrozenSet set, ulong seed)
    {
        var definition = set.Definition;
        var items = set.Items.ToDictionary(item => item.Question, StringComparer.Ordinal);
        var taken = definition.Sections
            .SelectMany(section => section.Parts).OfType<FixedPart>()
            .Select(part => definition.GroupOf(part.Question)).ToHashSet(StringComparer.Ordinal);
        var sections = new List<ImmutableArray<FrozenItem>>();
        foreach (var section in definition.Sections)
        {
            var picked = new List<FrozenItem>();
            foreach (var part in section.Parts)
            {
                // Every draw has chance of its own.
                seed++;
                picked.AddRange(part switch
                {
                    FixedPart { Question: var question } => [items[question]],
                    DrawnPart draw => Draw(set, draw, taken, seed),
                    _ => [],
                });
            }

            sections.Add(section.IsShuffled
                ? [.. OptionOrder.Shuffled(seed, picked.Count).Select(place => picked[place])]
                : [.. picked]);
        }

        return [.. sections];
    }

    private static List<FrozenItem> Draw(FrozenSet set, DrawnPart draw, HashSet<string> taken, ulong seed)
    {
        var pool = set.Items.Where(item => draw.Matches(item.Topic, item.Level, item.Kind)).ToList();
        var drawn = new List<FrozenItem>();
        foreach (var item in Pool.Draw(pool, pool.Count, item => item.IsPublic ? 1 : 0, seed))
        {
            if (drawn.Count < draw.Count && taken.Add(set.Definition.GroupOf(item.Question)))
            {
                drawn.Add(item);
            }
        }

        return drawn;
    }
}
