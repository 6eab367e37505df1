using Interview.Simulation.Traces;
using Debug = System.Diagnostics.Debug;

namespace Interview.Simulation.Kernel.Commands;

/// <summary>Builds the trace of a <see cref="GuardedSystem{TState}"/> run and marks invariant violations.</summary>
internal sealed class GuardedNarrator<TState> : INarrator<TState, GuardedCommand<TState>>
    where TState : IEquatable<TState>, IDigested
{
    private readonly GuardedSystem<TState> _system;
    private readonly Telling _telling;

    public GuardedNarrator(GuardedSystem<TState> system)
    {
        _system = system;
        _telling = new(system.Lanes);
        Reach(system.Initial, system.Initial);
        system.Begin(_telling);
    }

    public void Step(in TState before, in GuardedCommand<TState> action, in TState after)
    {
        Reach(before, after);
        action.Tell(_telling);
        Debug.Assert(_telling.IsComplete(), $"\"{action.Name}\" changes a process without recording an event for it.");
        foreach (var promise in _system.Promises)
        {
            if (promise.Holds(before) && !promise.Holds(after))
            {
                _telling.Break(promise.Breach(after));
            }
        }
    }

    public Trace Build() => _telling.Build();

    private void Reach(TState before, TState after) =>
        _telling.Reach(_system.TimeOf(before, after), lane => _system.Shown(after, lane));
}
