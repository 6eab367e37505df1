using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Traces;

namespace Interview.Questions.Pictures;

/// <summary>Reads a sequence diagram, where each line is a message, a lost message, or a local event.</summary>
internal static class SequenceReader
{
    private const string DeliveredArrow = "->";
    private const string LostArrow = "x>";
    private const string Advice =
        "Write \"A -> B: words\", \"A x> B: words\" for a message that is lost, or \"A: words\".";

    /// <summary>Parses the lines into a trace, and reports each invalid line.</summary>
    public static SequencePart Read(ImmutableArray<PictureLine> lines, FaultList faults)
    {
        var steps = lines.Select(line => ReadStep(line, faults)).OfType<SequenceStep>().ToImmutableArray();
        var places = steps.SelectMany(step => step.Places).Distinct(StringComparer.Ordinal).ToImmutableArray();
        var trace = new TraceBuilder([.. places.Select(place => new Lane(place, ""))]);
        foreach (var step in steps)
        {
            step.AddTo(trace, places);
        }

        return new SequencePart(trace.Build());
    }

    private static SequenceStep? ReadStep(PictureLine line, FaultList faults)
    {
        var arrow = line.Before.Split(' ').FirstOrDefault(word => word is DeliveredArrow or LostArrow);
        var places = line.Before.Split($" {arrow ?? DeliveredArrow} ", StringSplitOptions.TrimEntries);
        var expectedPlaces = arrow is null ? 1 : 2;
        if (line.Words.Length == 0 || places.Length != expectedPlaces || !AreDistinctNames(places))
        {
            faults.Add(line.Line, "This line of the sequence is neither a message nor an event.", Advice);
            return null;
        }

        return new SequenceStep([.. places], line.Words, arrow == LostArrow);
    }

    private static bool AreDistinctNames(string[] places) =>
        places.All(place => place.Length > 0 && !place.Contains('>', StringComparison.Ordinal))
        && places.Distinct(StringComparer.Ordinal).Count() == places.Length;
}
