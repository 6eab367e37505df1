using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>A lane's header: the process name, with its role below.</summary>
/// <param name="X">The middle of the lane.</param>
/// <param name="Name">The process.</param>
/// <param name="Role">The process's role, wrapped to fit between lanes.</param>
public sealed record LaneHeader(double X, string Name, ImmutableArray<string> Role)
{
    private const double CharWidth = 6.2;

    /// <summary>The headers of all lanes.</summary>
    internal static ImmutableArray<LaneHeader> CreateAll(Trace trace, SpaceTimeLayout layout, double laneDistance) =>
    [
        .. trace.Lanes.Zip(layout.Lanes, (lane, line) => new LaneHeader(
            line.Start.X, lane.Id, WrapLines(lane.Role, (int)(laneDistance / CharWidth)))),
    ];

    private static ImmutableArray<string> WrapLines(string text, int maxLength)
    {
        var lines = ImmutableArray.CreateBuilder<string>();
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (lines.Count > 0 && lines[^1].Length + word.Length < maxLength)
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines.ToImmutable();
    }
}
