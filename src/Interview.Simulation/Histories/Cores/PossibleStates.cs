using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories.Cores;

/// <summary>
/// A model whose state is the set of an object's possible states. Operations are identified by index.
/// </summary>
/// <remarks>
/// Some operations can occur at any time, any number of times. Tracking a bitmask of states avoids branching on them.
/// Applying an operation returns whether its recorded result is possible.
/// </remarks>
internal sealed class PossibleStates : ISequentialModel<UInt128, int, bool>
{
    private readonly int[][] _next;
    private readonly UInt128[] _fitting;

    /// <summary>For each state, the states reachable through repeated operations, including itself.</summary>
    private readonly UInt128[] _reached;

    /// <summary>Computes the transitive closure over the repeated operations.</summary>
    /// <param name="states">How many states there are; the first one is the initial one.</param>
    /// <param name="next">The next state, indexed by operation and then by current state.</param>
    /// <param name="fitting">For each operation, the states that produce its recorded result.</param>
    /// <param name="repeated">The operations that happen at any time.</param>
    public PossibleStates(int states, int[][] next, UInt128[] fitting, int[] repeated)
    {
        _next = next;
        _fitting = fitting;
        _reached = new UInt128[states];
        for (var from = 0; from < states; from++)
        {
            _reached[from] = UInt128.One << from;
            foreach (var operation in repeated)
            {
                _reached[from] |= UInt128.One << next[operation][from];
            }
        }

        for (var through = 0; through < states; through++)
        {
            for (var from = 0; from < states; from++)
            {
                if ((_reached[from] & (UInt128.One << through)) != UInt128.Zero)
                {
                    _reached[from] |= _reached[through];
                }
            }
        }
    }

    public UInt128 Initial => _reached[0];

    public bool Apply(in UInt128 state, in int operation, out UInt128 next)
    {
        next = UInt128.Zero;
        var remaining = state & _fitting[operation];
        while (remaining != UInt128.Zero)
        {
            var from = (int)UInt128.TrailingZeroCount(remaining);
            next |= _reached[_next[operation][from]];

            // Clear the lowest set bit.
            remaining &= remaining - UInt128.One;
        }

        return next != UInt128.Zero;
    }

    public ulong Fingerprint(in UInt128 state) =>
        SplitMix64.Mix((ulong)state ^ SplitMix64.Mix((ulong)(state >> 64)));
}
