using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Clocks;

/// <summary>
/// The happened-before relation of a script's events, derived from program order and messages without any clock.
/// </summary>
/// <remarks>
/// L. Lamport, CACM 21(7), 1978, "The Partial Ordering": the definition that logical clocks are checked against.
/// </remarks>
public sealed class CausalOrder
{
    /// <summary>For each event, its own index and the indexes of all events that happened before it.</summary>
    private readonly ImmutableArray<ImmutableHashSet<int>> _pasts;

    private CausalOrder(ImmutableArray<ImmutableHashSet<int>> pasts)
    {
        _pasts = pasts;
    }

    /// <summary>Every pair of events with its causal order, listed once, in script order.</summary>
    public IEnumerable<EventPair> Pairs =>
        from second in Enumerable.Range(0, _pasts.Length)
        from first in Enumerable.Range(0, second)
        orderby first, second
        select new EventPair(first, second, Compare(first, second));

    /// <summary>Computes the happened-before relation for a script.</summary>
    internal static CausalOrder Of(EventScript script) => new(script.Stamps<ImmutableHashSet<int>>(
        start: _ => [],
        tick: (index, past) => past.Add(index),
        receive: (index, past, senderPast) => past.Union(senderPast).Add(index)));

    /// <summary>Whether an event happened before another and may have influenced it.</summary>
    /// <param name="first">The index of the first event.</param>
    /// <param name="second">The index of the second event.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such event.</exception>
    public bool Precedes(int first, int second) => Compare(first, second) == Causality.Before;

    /// <summary>Determines whether the first event is before, after, equal to, or concurrent with the second.</summary>
    /// <param name="first">The index of the first event.</param>
    /// <param name="second">The index of the second event.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such event.</exception>
    public Causality Compare(int first, int second)
    {
        Check(first, nameof(first));
        Check(second, nameof(second));
        if (first == second)
        {
            return Causality.Equal;
        }

        if (_pasts[second].Contains(first))
        {
            return Causality.Before;
        }

        if (_pasts[first].Contains(second))
        {
            return Causality.After;
        }

        return Causality.Concurrent;
    }

    private void Check(int index, string name)
    {
        if (index < 0 || index >= _pasts.Length)
        {
            throw new ArgumentOutOfRangeException(
                name, index, $"The index of an event must be from 0 to {_pasts.Length - 1}.");
        }
    }
}

/// <summary>Two events and their causal relationship.</summary>
/// <param name="First">The index of the event written first.</param>
/// <param name="Second">The index of the event written later.</param>
/// <param name="Order">The first event's causal order relative to the second.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct EventPair(int First, int Second, Causality Order);
