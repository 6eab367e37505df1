using Interview.Simulation.Traces;
using Debug = System.Diagnostics.Debug;

namespace Interview.Simulation.Kernel.Commands;

/// <summary>Builds the trace of a <see cref="GuardedSystem{TState}"/> run and marks invariant violations.</summary>
internal sealed class GuardedNarrator<TState> : INarrator<TState, GuardedCommand<TState>>
    where TState : IEquatable<TState>, IDigested
{
    private readonly GuardedSystem<TState> _system;
    private readonly TraceWriter _writer;

    public GuardedNarrator(GuardedSystem<TState> system)
    {
        _system = system;
        _writer = new(system.Lanes);
        SetState(system.Initial, system.Initial);
        system.Begin(_writer);
    }

    public void Step(in TState before, in GuardedCommand<TState> action, in TState after)
    {
        SetState(before, after);
        action.Narrate(_writer);
        Debug.Assert(_writer.IsComplete(), $"\"{action.Name}\" changes a process without recording an event for it.");
        foreach (var promise in _system.Promises)
        {
            if (promise.Holds(before) && !promise.Holds(after))
            {
                _writer.AddViolation(promise.Breach(after));
            }
        }
    }

    public Trace Build() => _writer.Build();

    private void SetState(TState before, TState after) =>
        _writer.SetState(_system.GetTime(before, after), lane => _system.Shown(after, lane));
}
