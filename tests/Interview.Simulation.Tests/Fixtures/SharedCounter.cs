using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Threads that run the same program on one counter.</summary>
public abstract class SharedCounter
    : ISystem<CounterState, CounterAction>,
        ICanonical<CounterState>,
        IIndependence<CounterAction>,
        IProcesses<CounterAction>,
        INarrated<CounterState, CounterAction>
{
    /// <summary>The maximum number of threads.</summary>
    public const int MaxThreads = 8;

    private readonly ImmutableArray<CounterStep> _program;
    private readonly int _stepsThroughWrite;

    private protected SharedCounter(int threads, ImmutableArray<CounterStep> program)
    {
        _program = program;
        _stepsThroughWrite = program.IndexOf(CounterStep.Write) + 1;
        Initial = new(0, [.. new CounterThread[Required.Within(threads, 1, MaxThreads)]]);
    }

    /// <inheritdoc/>
    public CounterState Initial { get; }

    /// <summary>
    /// The invariant that no increment is lost: the counter equals the number of threads that have written.
    /// </summary>
    public Property<CounterState> CountsEveryThread => new(
        "the counter counts every thread that has written",
        PropertyKind.Always,
        state => state.Counter == Written(state));

    /// <inheritdoc/>
    public void Enabled(in CounterState state, ICollection<CounterAction> into)
    {
        var isLocked = HolderIn(state) is not null;
        for (var thread = 0; thread < state.Threads.Length; thread++)
        {
            if (NextOf(state, thread) is { } step && !(step == CounterStep.Lock && isLocked))
            {
                into.Add(new(thread, step));
            }
        }
    }

    /// <inheritdoc/>
    public bool TryApply(in CounterState state, in CounterAction action, out CounterState next)
    {
        var thread = state.Threads[action.Thread];
        var seen = action.Step == CounterStep.Read ? state.Counter : thread.Seen;
        next = new(
            action.Step == CounterStep.Write ? thread.Seen + 1 : state.Counter,
            state.Threads.SetItem(action.Thread, new(thread.StepsDone + 1, seen)));
        return true;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in CounterState state) => state.Fingerprint();

    /// <inheritdoc/>
    public ISystem<CounterState, CounterAction> ForAnotherThread() => this;

    /// <inheritdoc/>
    public CounterState Canonical(in CounterState state) => state with
    {
        Threads = [.. state.Threads.OrderBy(thread => thread.StepsDone).ThenBy(thread => thread.Seen)],
    };

    /// <inheritdoc/>
    public bool AreIndependent(in CounterAction one, in CounterAction other) =>
        one.Thread != other.Thread && one.Step == CounterStep.Read && other.Step == CounterStep.Read;

    /// <inheritdoc/>
    public int ProcessOf(in CounterAction action) => action.Thread;

    /// <inheritdoc/>
    public string Name(in CounterState state, in CounterAction action) => action.Step switch
    {
        CounterStep.Lock => $"{GetName(action.Thread)} takes the lock",
        CounterStep.Read => $"{GetName(action.Thread)} reads {state.Counter}",
        CounterStep.Write => $"{GetName(action.Thread)} writes {state.Threads[action.Thread].Seen + 1}",
        _ => $"{GetName(action.Thread)} frees the lock",
    };

    /// <inheritdoc/>
    public void Disabled(in CounterState state, ICollection<DisabledAction> into)
    {
        for (var thread = 0; thread < state.Threads.Length; thread++)
        {
            if (NextOf(state, thread) == CounterStep.Lock && HolderIn(state) is { } holder)
            {
                into.Add(new($"{GetName(thread)} takes the lock", $"{GetName(holder)} holds it."));
            }
        }
    }

    /// <inheritdoc/>
    public INarrator<CounterState, CounterAction> Narrate() => new CounterNarrator(this);

    internal static string GetName(int thread) => $"T{thread + 1}";

    /// <summary>How many threads have written.</summary>
    internal int Written(CounterState state) => state.Threads.Count(thread => thread.StepsDone >= _stepsThroughWrite);

    private CounterStep? NextOf(CounterState state, int thread)
    {
        var done = state.Threads[thread].StepsDone;
        return done < _program.Length ? _program[done] : null;
    }

    private int? HolderIn(CounterState state)
    {
        for (var thread = 0; thread < state.Threads.Length; thread++)
        {
            var done = state.Threads[thread].StepsDone;
            if (_program[0] == CounterStep.Lock && done > 0 && done < _program.Length)
            {
                return thread;
            }
        }

        return null;
    }
}
