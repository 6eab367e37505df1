using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Kernel.Search;

/// <summary>Expands a contiguous chunk of a level and records its successors in order.</summary>
/// <remarks>Large searches are bound by memory latency, so lookups are batched to overlap their cache misses.</remarks>
internal sealed class LevelPart<TState, TAction>
    where TState : IEquatable<TState>
{
    private const int MaxBatchSize = 32;

    private readonly List<TAction> _enabled = [];
    private readonly List<Reached<TState>> _found = [];
    private readonly Reached<TState>[] _waiting = new Reached<TState>[MaxBatchSize];
    private readonly ulong[] _fingerprints = new ulong[MaxBatchSize];

    /// <summary>The new states in this chunk. The parent field stores each one's index in the found list.</summary>
    private readonly SeenStates _foundInChunk = new();
    private StateSpace<TState, TAction> _space = null!;
    private KnownStates<TState> _known = null!;
    private int _waitingCount;

    /// <summary>
    /// The lookup batch size. Pending states aren't measured yet, so it grows only while states are small.
    /// </summary>
    private int _batchSize;
    private long _bytesLeft;

    /// <summary>The number of states generated, including duplicates.</summary>
    public int Generated { get; private set; }

    /// <summary>The states that weren't known before, or differ from a known one with the same fingerprint.</summary>
    public ReadOnlySpan<Reached<TState>> Found => CollectionsMarshal.AsSpan(_found);

    /// <summary>The index of the first deadlocked state, or None.</summary>
    public int Deadlock { get; private set; }

    /// <summary>What the system threw, and the index of the state in which it did.</summary>
    public (ExceptionDispatchInfo Thrown, int Index)? Fault { get; private set; }

    /// <summary>Whether the chunk exceeded its memory limit.</summary>
    public bool IsFull => _bytesLeft < 0;

    /// <summary>Resets the chunk for reuse.</summary>
    /// <param name="space">This thread's own state space.</param>
    /// <param name="known">The states already visited.</param>
    /// <param name="room">The memory limit for new states, in bytes.</param>
    public void Start(StateSpace<TState, TAction> space, KnownStates<TState> known, long room)
    {
        _found.Clear();
        _foundInChunk.Clear();
        _space = space;
        _known = known;
        _bytesLeft = room;
        Generated = 0;
        Deadlock = SeenStates.None;
        Fault = null;
        _waitingCount = 0;
        _batchSize = 1;
    }

    /// <summary>Expands some states of a level.</summary>
    /// <param name="states">The range of the level to expand.</param>
    /// <param name="index">The index of the level's first state.</param>
    /// <param name="cancel">Skips the remaining states.</param>
    public void Expand(WaitingStates<TState> level, Range states, int index, CancellationToken cancel)
    {
        var at = states.Start.Value;
        try
        {
            try
            {
                for (; at < states.End.Value && !IsFull && !cancel.IsCancellationRequested; at++)
                {
                    Expand(level[at], index + at);
                }
            }
            finally
            {
                LookUp();
            }
        }
        catch (Exception fault)
        {
            // Defer the exception, because a single-threaded search might have ended before this state.
            Fault = (ExceptionDispatchInfo.Capture(fault), index + Math.Min(at, states.End.Value - 1));
        }
    }

    private void Expand(in TState state, int index)
    {
        var system = _space.System;
        var generatedBefore = Generated;
        _enabled.Clear();
        system.Enabled(state, _enabled);
        foreach (var action in CollectionsMarshal.AsSpan(_enabled))
        {
            if (!IsFull && system.TryApply(state, action, out var next))
            {
                next = _space.Canonicalize(next);
                var fingerprint = system.Fingerprint(next);
                Generated++;
                _fingerprints[_waitingCount] = fingerprint;
                _waiting[_waitingCount] = new(next, fingerprint, index, Generated);
                _waitingCount++;
                if (_waitingCount == _batchSize)
                {
                    LookUp();
                }
            }
        }

        if (Generated == generatedBefore && Deadlock == SeenStates.None && !system.MayEnd(state))
        {
            Deadlock = index;
        }
    }

    private void LookUp()
    {
        Span<int> indexes = stackalloc int[_waitingCount];
        _known.Seen.Find(_fingerprints, indexes);
        _waitingCount = 0;
        _batchSize = Math.Min(2 * _batchSize, MaxBatchSize);
        for (var i = 0; i < indexes.Length; i++)
        {
            ref readonly var next = ref _waiting[i];
            if (IsNew(next, indexes[i]))
            {
                var bytes = _space.System.BytesOf(next.State);
                _bytesLeft -= bytes;
                if ((long)bytes * MaxBatchSize > _bytesLeft)
                {
                    _batchSize = 1;
                }

                _found.Add(next with { Bytes = bytes });
            }
        }

        _waiting.AsSpan(0, indexes.Length).Clear();
    }

    /// <summary>Whether a state differs from those found so far. Records its fingerprint if that is new.</summary>
    private bool IsNew(in Reached<TState> next, int knownIndex)
    {
        if (knownIndex != SeenStates.None)
        {
            return _known.Kept.Differs(knownIndex, next.State);
        }

        var localIndex = _foundInChunk.Find(next.Fingerprint);
        if (localIndex != SeenStates.None)
        {
            return !Found[_foundInChunk.GetParent(localIndex)].State.Equals(next.State);
        }

        _foundInChunk.Add(next.Fingerprint, _found.Count);
        return true;
    }
}

/// <summary>A state that a thread reached.</summary>
/// <param name="Parent">The index of the state before it.</param>
/// <param name="Generated">The chunk's generated-state count when this state was reached.</param>
/// <param name="Bytes">The state's size, once measured.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Reached<TState>(
    TState State, ulong Fingerprint, int Parent, int Generated, int Bytes = 0);
