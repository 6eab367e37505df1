using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Pictures;

/// <summary>Reads boxes that are joined by arrows: a line is a path.</summary>
internal static class FlowReader
{
    private const string Arrow = "->";

    /// <summary>Parses a flow diagram, and reports each invalid line.</summary>
    public static FlowPart Read(ImmutableArray<PictureLine> lines, FaultList faults) =>
        new([.. lines.Select(line => ReadPath(line, faults)).OfType<FlowPath>()]);

    private static FlowPath? ReadPath(PictureLine line, FaultList faults)
    {
        var boxes = line.Before.Split(Arrow, StringSplitOptions.TrimEntries).ToImmutableArray();
        if (boxes.Length < 2 || boxes.Any(string.IsNullOrEmpty))
        {
            faults.Add(
                line.Line,
                "This line of the flow isn't a path.",
                "Write \"A -> B -> C\", and after a colon what the path stands for.");
            return null;
        }

        return new FlowPath(boxes, line.Words);
    }
}
