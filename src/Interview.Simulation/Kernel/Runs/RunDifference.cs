using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Finds where two runs diverge.</summary>
public static class RunDifference
{
    /// <summary>Returns the zero-based index of the first differing choice, or null if the runs are equal.</summary>
    /// <param name="one">The choices of a run.</param>
    /// <param name="other">The choices of another.</param>
    /// <remarks>
    /// If one run is a prefix of the other, the result is its length. To compare traces, use
    /// <see cref="TraceQueries.FirstDifference"/>.
    /// </remarks>
    public static int? Between(IReadOnlyList<ushort> one, IReadOnlyList<ushort> other)
    {
        var commonLength = one.Zip(other).TakeWhile(step => step.First == step.Second).Count();
        return commonLength == one.Count && commonLength == other.Count ? null : commonLength;
    }
}
