using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Traces;

/// <summary>The processes and events of one run, with everything needed to draw or export it.</summary>
/// <param name="Lanes">The processes, in the order in which to draw them.</param>
/// <param name="Events">The events in the order in which they happened.</param>
public sealed record Trace(ImmutableArray<Lane> Lanes, ImmutableArray<TraceEvent> Events)
{
    /// <summary>A hash of all lanes and events that is stable across processes.</summary>
    public ulong Digest
    {
        get
        {
            var digest = new Fingerprint().Add(Lanes.Length);
            foreach (var lane in Lanes)
            {
                digest.Add(lane.Id).Add(lane.Role);
            }

            foreach (var happened in Events)
            {
                happened.AddTo(digest);
            }

            return digest.Value;
        }
    }
}

/// <summary>A process in a trace, drawn as one timeline.</summary>
/// <param name="Id">A short name, such as <c>S1</c>.</param>
/// <param name="Role">What the process is, such as "replica".</param>
public sealed record Lane(string Id, string Role);
