using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Writes the trace of a run of a <see cref="SharedCounter"/>.</summary>
internal sealed class CounterNarrator(SharedCounter system) : INarrator<CounterState, CounterAction>
{
    private readonly TraceBuilder _trace = new(
    [
        .. Enumerable.Range(0, system.Initial.Threads.Length)
            .Select(thread => new Lane(SharedCounter.GetName(thread), "thread")),
    ]);

    private readonly Property<CounterState> _promise = system.CountsEveryThread;

    public void Step(in CounterState before, in CounterAction action, in CounterState after)
    {
        StateChange[] changes = action.Step switch
        {
            CounterStep.Read => [new("seen", $"{after.Threads[action.Thread].Seen}")],
            CounterStep.Write => [new("counter", $"{after.Counter}")],
            _ => [],
        };
        _trace.Add(action.Thread, TraceEventKind.Local, $"{system.Name(before, action)}.", [.. changes]);
        if (_promise.Holds(before) && !_promise.Holds(after))
        {
            _trace.Add(
                action.Thread,
                TraceEventKind.Violation,
                $"An increment is lost: the counter is {after.Counter}, "
                + $"and {system.Written(after)} threads have written.");
        }
    }

    public Trace Build() => _trace.Build();
}
