namespace Interview.Simulation.Histories.Cores;

/// <summary>The transition table of an object with few reachable states.</summary>
internal sealed class TransitionTable<TState, TOperation, TResult>
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    /// <summary>The number of bits in a state set.</summary>
    private const int MaxStates = 128;

    private readonly List<(ulong Fingerprint, TState State)> _states = [];
    private readonly int[][] _next;
    private readonly UInt128[] _fitting;

    public TransitionTable(
        ISequentialModel<TState, TOperation, TResult> model, Operation<TOperation, TResult>[] operations)
    {
        _next = [.. operations.Select(_ => new int[MaxStates])];
        _fitting = new UInt128[operations.Length];
        _states.Add((model.Fingerprint(model.Initial), model.Initial));
        for (var from = 0; from < _states.Count; from++)
        {
            for (var index = 0; index < operations.Length; index++)
            {
                var recorded = operations[index];
                var result = model.Apply(_states[from].State, recorded.Input, out var after);
                var stateIndex = GetOrAdd(model.Fingerprint(after), after);
                if (stateIndex == MaxStates)
                {
                    return;
                }

                _next[index][from] = stateIndex;
                if (recorded.Return is null || result.Equals(recorded.Result!))
                {
                    _fitting[index] |= UInt128.One << from;
                }
            }
        }

        IsComplete = true;
    }

    /// <summary>Whether all reachable states fit in the table.</summary>
    public bool IsComplete { get; }

    /// <summary>Returns a model in which the given operations can occur at any time, any number of times.</summary>
    public PossibleStates With(IEnumerable<int> repeated) => new(_states.Count, _next, _fitting, [.. repeated]);

    /// <summary>Returns a state's index, or <see cref="MaxStates"/> if it is new and the table is full.</summary>
    private int GetOrAdd(ulong fingerprint, TState state)
    {
        var stateIndex = _states.FindIndex(known => known.Fingerprint == fingerprint && known.State.Equals(state));
        if (stateIndex >= 0)
        {
            return stateIndex;
        }

        if (_states.Count == MaxStates)
        {
            return MaxStates;
        }

        _states.Add((fingerprint, state));
        return _states.Count - 1;
    }
}
