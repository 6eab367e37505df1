using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Builds a run's trace, adding violation events that the model's own narrator omits.</summary>
internal sealed class ViolationNarrator<TState, TAction>
    where TState : IEquatable<TState>
{
    private readonly INarrator<TState, TAction> _narrator;
    private readonly ILookup<int, BrokenProperty> _violations;
    private readonly List<(int Index, BrokenProperty Property)> _marks = [];
    private int _step;

    /// <summary>Starts the trace of a run.</summary>
    /// <param name="narrator">The model's narrator, with no steps recorded yet.</param>
    /// <param name="breaches">The broken properties, by step.</param>
    public ViolationNarrator(INarrator<TState, TAction> narrator, ILookup<int, BrokenProperty> breaches)
    {
        _narrator = narrator;
        _violations = breaches;
        Mark(priorEvents: 0);
    }

    public void Step(in TState before, in TAction action, in TState after)
    {
        _step++;
        var priorEvents = _violations.Contains(_step) ? _narrator.Build().Events.Length : 0;
        _narrator.Step(before, action, after);
        Mark(priorEvents);
    }

    public Trace Build()
    {
        var trace = _narrator.Build();

        // Insert in reverse order, so that earlier indexes stay valid.
        foreach (var (index, property) in Enumerable.Reverse(_marks))
        {
            trace = trace.WithViolation(index, $"Broken: {property.Text}.", property);
        }

        return trace;
    }

    /// <summary>Records the last step's violations, unless it already has a violation event.</summary>
    private void Mark(int priorEvents)
    {
        if (!_violations.Contains(_step))
        {
            return;
        }

        var events = _narrator.Build().Events;
        if (events.Skip(priorEvents).All(traceEvent => traceEvent.Kind != TraceEventKind.Violation))
        {
            _marks.AddRange(_violations[_step].Select(property => (events.Length, property)));
        }
    }
}
