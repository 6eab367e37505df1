using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Programs;

/// <summary>A program as a transition system: in each state some thread takes its next step.</summary>
/// <remarks>
/// Runs can be counted in three ways; see <see cref="Programs.Counting"/>. If enabled, the deadlock detector acts in
/// the step that creates a wait-for cycle. It rolls back the highest-numbered thread, which restarts after the others
/// in the cycle end.
/// </remarks>
public sealed class ProgramSystem
    : ISystem<ProgramState, Turn>, INarrated<ProgramState, Turn>, IProcesses<Turn>
{
    private readonly Func<ProgramState, string>? _describeViolation;

    /// <summary>Creates a transition system for a program.</summary>
    /// <param name="counting">The definition of a distinct run.</param>
    /// <param name="detectsDeadlocks">Whether deadlocks are detected and resolved by restarting a thread.</param>
    /// <param name="broken">
    /// Describes how a final state violates the postcondition, or null for the default text.
    /// </param>
    public ProgramSystem(
        ConcurrentProgram program,
        Counting counting = Counting.Schedules,
        bool detectsDeadlocks = false,
        Func<ProgramState, string>? broken = null)
    {
        Program = program;
        Counting = counting;
        DetectsDeadlocks = detectsDeadlocks;
        _describeViolation = broken;
        Initial = new ProgramState(
            [.. program.Variables.Select(variable => variable.Initial)],
            program.InitialCounters,
            [.. program.Locals.Select(names => new ThreadState(Given: 0, Next: 0, Statement: 0, Zeros(names.Length)))],
            [])
        {
            Ttls = GetInitialTtls(program),
            Events = program.Queue is { } queue ? BrokerState.Create((int)queue.Initial, program.Threads.Length) : null,
        };
    }

    /// <summary>The program that this system runs.</summary>
    public ConcurrentProgram Program { get; }

    /// <summary>The definition of a distinct run.</summary>
    public Counting Counting { get; }

    /// <summary>Whether deadlocks are detected and resolved by restarting a thread.</summary>
    public bool DetectsDeadlocks { get; }

    /// <summary>
    /// Whether a deadlock on rows aborts a transaction, as in a real database. Any other deadlock then fails the run.
    /// When executions are counted, there's no waiting statement to abort, so every deadlock fails the run.
    /// </summary>
    public bool AbortsDeadlocks { get; init; }

    /// <summary>Says what a statement did in a scenario's own words, or returns null for the usual ones.</summary>
    internal Func<ExecutedStatement, string?>? DescribeStatement { get; init; }

    /// <inheritdoc/>
    public ProgramState Initial { get; }

    /// <inheritdoc/>
    public void Enabled(in ProgramState state, ICollection<Turn> into)
    {
        for (var thread = 0; thread < state.Threads.Count; thread++)
        {
            if (CanTake(state, thread))
            {
                into.Add(new Turn(thread));
            }
        }
    }

    /// <inheritdoc/>
    public bool TryApply(in ProgramState state, in Turn action, out ProgramState next)
    {
        var isThread = action.Thread >= 0 && action.Thread < state.Threads.Count;
        if (!isThread || !CanTake(state, action.Thread))
        {
            next = state;
            return false;
        }

        next = Take(state, action.Thread, log: null);
        return true;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in ProgramState state)
    {
        var digest = new Fingerprint();
        state.AddTo(digest);
        return digest.SignedValue;
    }

    /// <summary>Returns the events that a turn causes, in order.</summary>
    /// <param name="state">The state before.</param>
    /// <param name="turn">A turn that is enabled in it.</param>
    public ImmutableArray<Happening> Happenings(ProgramState state, Turn turn)
    {
        var log = new List<Happening>();
        Take(state, turn.Thread, log);
        return [.. log];
    }

    /// <summary>Determines whether a state is final: no thread can take a turn.</summary>
    public bool IsLast(ProgramState state)
    {
        for (var thread = 0; thread < state.Threads.Count; thread++)
        {
            if (CanTake(state, thread))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Determines whether the program's postcondition holds in a state, normally a final one.</summary>
    public bool KeepsPromise(ProgramState state) =>
        Program.Promise.All(condition => condition.Holds(name => GetValueOrNull(state, name)));

    /// <summary>Returns the value of a shared variable or counter.</summary>
    /// <param name="name">The name of a shared variable or counter of the program.</param>
    /// <exception cref="ArgumentOutOfRangeException">No variable or counter has that name.</exception>
    public long ValueOf(ProgramState state, string name)
    {
        if (state.Events is { } queue && BrokerState.Metrics.Contains(name, StringComparer.Ordinal))
        {
            return queue.GetMetric(name);
        }

        var variable = Program.Variable(name);
        var counter = Program.Counters.IndexOf(name);
        if (variable >= 0)
        {
            return TextValues.ZeroIfNull(state.Values[variable]);
        }

        if (counter >= 0)
        {
            return state.Counters[counter];
        }

        throw new ArgumentOutOfRangeException(nameof(name), name, "Must be a shared variable or a counter.");
    }

    /// <summary>Determines whether every thread has ended. In a final state, false means a deadlock.</summary>
    public bool AllEnded(ProgramState state) =>
        Enumerable.Range(0, state.Threads.Count).All(thread => Program.HasEnded(state, thread));

    /// <inheritdoc/>
    public string Name(in ProgramState state, in Turn action)
    {
        var thread = Program.Threads[action.Thread];
        var threadState = state.Threads[action.Thread];
        var step = Math.Max(threadState.Next, threadState.Given);
        return threadState.End != ThreadEnd.None
            ? $"{thread.Name} does nothing"
            : $"{thread.Name}: {ProgramText.Format(thread.Steps[step])}";
    }

    /// <inheritdoc/>
    public void Disabled(in ProgramState state, ICollection<DisabledAction> into)
    {
        for (var thread = 0; thread < state.Threads.Count; thread++)
        {
            var isBlocked = !Program.HasEnded(state, thread) && !CanTake(state, thread);
            if (isBlocked && new TurnRun(this, state, log: null).HolderFor(thread) is { } holder)
            {
                var name = Program.Threads[thread].Name;
                var other = Program.Threads[holder].Name;
                var step = ProgramText.Format(Program.Threads[thread].Steps[state.Threads[thread].Next]);
                into.Add(new DisabledAction($"{name}: {step}", $"{name} waits for {other}.") { Lane = thread });
            }
        }
    }

    /// <inheritdoc/>
    public INarrator<ProgramState, Turn> Narrate() => new ProgramNarrator(this);

    /// <inheritdoc/>
    public int ProcessOf(in Turn action) => action.Thread;

    /// <summary>Returns a model for playback and search that checks the program's postcondition.</summary>
    public IModel ToModel() => ToModel(
        Program.Promise.IsEmpty ? "every thread ends" : $"in the end {ProgramText.Format(Program.Promise)}");

    /// <summary>Returns a model that checks the program's postcondition under a custom name.</summary>
    /// <param name="promise">The name of the property.</param>
    public IModel ToModel(string promise) => ToModel(InTheEnd(promise, state => !IsBroken(state)));

    /// <summary>Returns a model that checks the given properties instead of the postcondition.</summary>
    /// <param name="properties">The properties to check.</param>
    internal IModel ToModel(params ImmutableArray<Property<ProgramState>> properties) =>
        new Model<ProgramState, Turn>(this, this, properties);

    /// <summary>Creates a property that must hold in every final state.</summary>
    /// <param name="holds">Whether it holds in such a state.</param>
    internal Property<ProgramState> InTheEnd(string name, Func<ProgramState, bool> holds) =>
        new(name, PropertyKind.Always, state => !IsLast(state) || holds(state));

    /// <summary>Whether a final state violates the postcondition, which by default is that all threads end.</summary>
    public bool IsBroken(ProgramState state) => IsLast(state) && (Hangs(state) || !KeepsPromise(state));

    /// <summary>Like <see cref="ValueOf"/>, but a missing value is <see cref="TextValues.Null"/>.</summary>
    public long GetValueOrNull(ProgramState state, string name)
    {
        var variable = Program.Variable(name);
        if (variable < 0)
        {
            return ValueOf(state, name);
        }

        var isMissingKey = state.Ttls.Count > 0 && state.Ttls[variable] == RedisKeys.Missing;
        return isMissingKey ? TextValues.Null : state.Values[variable];
    }

    /// <summary>Describes how a final state violates the postcondition.</summary>
    internal string Broken(ProgramState state)
    {
        if (_describeViolation?.Invoke(state) is { } description)
        {
            return description;
        }

        if (Hangs(state))
        {
            return $"Not every thread ends: {string.Join(" and ", ListStuckThreads(state))} can never go on.";
        }

        return $"The invariant {ProgramText.Format(Program.Promise)} is violated: "
            + $"{string.Join(", ", PromisedValues(state))}.";
    }

    internal static Sequence<long> Zeros(int count) => Sequence.Repeat(count, 0L);

    private static Sequence<long> GetInitialTtls(ConcurrentProgram program)
    {
        if (!program.Variables.Any(variable => variable.Storage == Storage.Key))
        {
            return [];
        }

        return [.. program.Variables.Select(key => key.IsMissing ? RedisKeys.Missing : RedisKeys.NoExpiry)];
    }

    private ProgramState Take(ProgramState state, int thread, List<Happening>? log) => Counting switch
    {
        Counting.Requests when AbortsDeadlocks => new RaceTurn(Program, state, log).Take(thread),
        Counting.Schedules when AbortsDeadlocks => new RaceTurn(Program, state, log).Schedule(thread),
        _ => new TurnRun(this, state, log).Take(thread),
    };

    private IEnumerable<string> ListStuckThreads(ProgramState state) =>
        Program.Threads.Where((_, thread) => !Program.HasEnded(state, thread)).Select(thread => thread.Name);

    private IEnumerable<string> PromisedValues(ProgramState state) => Program.Promise
        .SelectMany(condition => condition.Names)
        .Distinct(StringComparer.Ordinal)
        .Select(name => $"{name} is {Program.Labels.Texts.Format(ValueOf(state, name))}");

    private bool Hangs(ProgramState state) => (Program.Promise.IsEmpty || AbortsDeadlocks) && !AllEnded(state);

    private bool AwaitsAnotherThread(ProgramState state, int thread) =>
        Program.Threads[thread].Steps[state.Threads[thread].Next].Statements.OfType<After>()
            .Any(after => !Program.HasEnded(state, Program.FindThread(after.Thread)));

    private bool CanTake(ProgramState state, int thread) => Counting switch
    {
        Counting.Schedules => state.Threads[thread].Given < Program.Threads[thread].Steps.Length,
        Counting.Executions => !Program.HasEnded(state, thread)
            && new TurnRun(this, state, log: null).HolderFor(thread) is null,
        _ => !Program.HasEnded(state, thread) && state.Queue.IndexOf(thread) < 0 && !AwaitsAnotherThread(state, thread),
    };
}

/// <summary>A scheduling decision: the thread that takes the next step.</summary>
/// <param name="Thread">The index of the thread.</param>
public readonly record struct Turn(int Thread);
