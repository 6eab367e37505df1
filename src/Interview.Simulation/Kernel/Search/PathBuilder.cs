using System.Collections.Immutable;

namespace Interview.Simulation.Kernel.Search;

/// <summary>Builds a path by applying and recording actions.</summary>
/// <param name="begin">The state in which the run begins.</param>
internal sealed class PathBuilder<TState, TAction>(ISystem<TState, TAction> system, TState begin)
    where TState : IEquatable<TState>
{
    private readonly List<TAction> _enabled = [];
    private readonly ImmutableArray<TState>.Builder _states = Start(begin);
    private readonly ImmutableArray<TAction>.Builder _actions = ImmutableArray.CreateBuilder<TAction>();
    private readonly ImmutableArray<ushort>.Builder _choices = ImmutableArray.CreateBuilder<ushort>();

    public TState Last => _states[^1];

    /// <summary>How many actions were taken.</summary>
    public int Length => _actions.Count;

    /// <summary>Takes the first step that matches a predicate, or returns false if none does.</summary>
    public bool TryStep(Func<TAction, TState, bool> isWanted)
    {
        _enabled.Clear();
        system.Enabled(Last, _enabled);
        for (var choice = 0; choice < _enabled.Count; choice++)
        {
            if (system.TryApply(Last, _enabled[choice], out var next) && isWanted(_enabled[choice], next))
            {
                Add(_enabled[choice], choice, next);
                return true;
            }
        }

        return false;
    }

    public void Add(TAction action, int choice, TState next)
    {
        _actions.Add(action);
        _choices.Add(checked((ushort)choice));
        _states.Add(next);
    }

    public TState StateAt(int step) => _states[step];

    public Path<TState, TAction> Build(int? loopStart = null) =>
        new(_states.ToImmutable(), _actions.ToImmutable(), _choices.ToImmutable(), loopStart);

    private static ImmutableArray<TState>.Builder Start(TState begin)
    {
        var states = ImmutableArray.CreateBuilder<TState>();
        states.Add(begin);
        return states;
    }
}
