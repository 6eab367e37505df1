using System.Collections.Immutable;
using System.Numerics;

namespace Interview.Simulation.Programs;

/// <summary>A state with its successors, and counts of all its continuations and the passing ones.</summary>
internal sealed record ScheduleNode(
    ProgramState State, ImmutableArray<(Turn Turn, int Node)> Next, BigInteger Total, BigInteger Right)
{
    public bool IsLast => Next.IsEmpty;
}
