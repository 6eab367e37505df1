using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.HeapField;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running;

/// <summary>
/// A virtual machine that runs Python one thread step at a time. Between steps, all state is in the heap.
/// </summary>
/// <remarks>
/// This part has the threads and their steps. The others have the rules for where a step ends (Sharing), the
/// instructions, frames, calls, attributes, and globals. An operation that returns false hasn't changed anything:
/// the step ends before it, and the next one begins with it.
/// </remarks>
internal sealed partial class Machine
{
    public const int MaxThreads = 50;

    private readonly Value[] _cells;
    private readonly List<Value> _started = [];
    private Value _world;
    private Halt _halt;

    /// <summary>Creates a machine with no modules loaded.</summary>
    /// <param name="budget">The limit on the machine's work.</param>
    /// <param name="mergesSteps">False to allow a thread switch before every access, even an unobservable one.</param>
    public Machine(Budget budget, bool mergesSteps)
    {
        Budget = budget;
        Heap = new(budget);
        Pool = new(budget);
        _mergesSteps = mergesSteps;
        _cells = Heap.Cells;
        Names = new(Pool);
        Types = new(Pool);
        Modules = new(this);
        Clock = new(this);
        SetOrder = new(this);
        var zero = Value.Small(0);
        _world = Heap.New(Kind.Record, Value.Unset, NewMemory(), zero, zero, zero, Value.Unset, Value.Unset);
        Running = AddThread(zero, Value.None, NewMemory());
    }

    public Budget Budget { get; }

    public Heap Heap { get; }

    public ValuePool Pool { get; }

    public Names Names { get; }

    public Types Types { get; }

    public Modules Modules { get; }

    public SystemClock Clock { get; }

    public SetOrder SetOrder { get; }

    public Choices Choices { get; } = new();

    /// <summary>For each call of <c>possible</c>, whether its condition has been true in any run.</summary>
    public OrderedDictionary<string, bool> Possibilities { get; } = [with(StringComparer.Ordinal)];

    public IObserver? Observer { get; set; }

    /// <summary>Whether modules are still being run, all in one step.</summary>
    public bool IsLoading { get; private set; } = true;

    /// <summary>The thread that runs, or ran last.</summary>
    public Value Running { get; private set; }

    /// <summary>The threads that are alive, by number.</summary>
    public Span<Value> Threads => Heap.GetFields(Heap[_world, World.Threads]);

    /// <summary>The cause of the failure after <see cref="Halt.Failed"/>.</summary>
    public PythonError? Failure { get; private set; }

    public Halt Halt => _halt;

    /// <summary>The description of what the thread is waiting for after <see cref="Halt.Blocked"/>.</summary>
    public Value WaitsFor { get; private set; }

    public ref Value this[int worldField] => ref Heap[_world, worldField];

    /// <summary>Ends the loading, and returns the state in which a function is about to be called.</summary>
    public Value[] Begin(Value function)
    {
        StartIn(Running, Modules.GetIntrinsic(Pool.Text("_call")), function);
        IsLoading = false;
        return Snapshot();
    }

    public void Load(ReadOnlySpan<Value> state)
    {
        Heap.Load(state);
        _world = Heap.Root;
        _frame = Value.Unset;
    }

    /// <summary>Returns a copy of the current state. A state must be loaded before the machine runs again.</summary>
    public Value[] Snapshot() => Compact().ToArray();

    /// <summary>Returns the current state in a buffer that the next snapshot overwrites.</summary>
    public ReadOnlySpan<Value> Compact()
    {
        _frame = Value.Unset;
        return Heap.Compact(_world);
    }

    /// <summary>Lets a thread take a step, with the <see cref="Choices"/> that are set.</summary>
    /// <param name="thread">The thread's index in <see cref="Threads"/>.</param>
    public Halt Step(int thread)
    {
        _started.Clear();
        Delay = Delay.None;
        var frame = Heap[Threads[thread], Thread.Frame];
        var isFirstStep = Heap[frame, Frame.Next].Payload == 0 && !Heap[frame, Frame.Caller].IsSet;
        var halt = Advance(Threads[thread], hasMoved: isFirstStep);

        // A new thread immediately runs up to its first visible operation.
        for (var i = 0; i < _started.Count && halt == Halt.Paused; i++)
        {
            if (Threads.Contains(_started[i]))
            {
                halt = Advance(_started[i], hasMoved: true);
            }
        }

        return halt;
    }

    /// <summary>Starts a thread or a process that calls a function with its object.</summary>
    public void Start(Value number, Value threadObject, Value main, bool isProcess)
    {
        if (Threads.Length == MaxThreads)
        {
            throw new OverBudgetException($"starts more than {MaxThreads} threads");
        }

        var memory = isProcess ? Heap.AppendSnapshot(Modules.InitialMemory) : Heap[Running, Thread.Memory];
        var thread = AddThread(number, threadObject, memory);
        if (isProcess)
        {
            Heap[thread, Thread.IsProcess] = Value.True;
        }
        else
        {
            // The starter now shares its memory with the new thread.
            Heap[Running, Thread.IsProcess] = Value.Unset;
        }

        StartIn(thread, main, threadObject);
        ThreadGroups.Add(this, thread);
        _started.Add(thread);
        _privateHeapStart = Heap.Top;
    }

    public void Block(Value reason)
    {
        _halt = Halt.Blocked;
        WaitsFor = reason;
    }

    public void Crash()
    {
        Observer?.OnCrash();
        _halt = Halt.Crashed;
    }

    /// <summary>The calls of a thread that isn't running, innermost first.</summary>
    public IEnumerable<Position> GetThreadStack(Value thread) => GetCallStack(Heap[thread, Thread.Frame], lag: 0);

    private Value NewMemory() => Heap.Allocate(Kind.Record, 1);

    private Value AddThread(Value number, Value threadObject, Value memory)
    {
        var thread = Heap.Allocate(Kind.Record, Thread.Count);
        Heap[thread, Thread.Number] = number;
        Heap[thread, Thread.Object] = threadObject;
        Heap[thread, Thread.Memory] = memory;
        var sortedIndex = Threads.ToArray().Count(other => Heap[other, Thread.Number].Payload < number.Payload);
        Heap.Splice(ref this[World.Threads], sortedIndex, 0, thread);
        return thread;
    }

    private void StartIn(Value thread, Value function, Value argument)
    {
        var frame = NewFrame(function, FindFunctionCode(function)!, new(argument, []));
        Heap[frame, Frame.Then] = Value.Small((int)ReturnAction.Drop);
        Heap[thread, Thread.Frame] = frame;
        Heap[thread, Thread.Depth] = Value.Small(1);
    }

    private Halt Advance(Value thread, bool hasMoved)
    {
        Running = thread;
        _hasMoved = hasMoved;
        _privateHeapStart = Heap.Top;
        _loopIterations = 0;
        _halt = Halt.None;
        _atomicDepth = 0;
        _stopDepth = 0;
        _nesting = 0;
        _uncaught = Value.Unset;
        _depth = Heap[thread, Thread.Depth].Payload;
        Resume(Heap[thread, Thread.Frame]);
        try
        {
            Run();
        }
        catch (HaltedException)
        {
            // The halt status already records the reason.
        }

        if (_uncaught.IsSet)
        {
            Failure = this.ToFailure(_uncaught);
            return Halt.Failed;
        }

        if (_halt == Halt.Paused)
        {
            Suspend();
            Heap[thread, Thread.Frame] = _frame;
            Heap[thread, Thread.Depth] = Value.Small(_depth);
        }

        return _halt is Halt.None or Halt.Crashed ? End(thread) : _halt;
    }

    /// <summary>Removes a thread. A crashed process also ends the threads that it started.</summary>
    private Halt End(Value thread)
    {
        var memory = Heap[thread, Thread.Memory];
        var endsProcess = _halt == Halt.Crashed && memory != Heap[Threads[0], Thread.Memory];
        if (endsProcess && !Heap[thread, Thread.IsProcess].IsSet)
        {
            // No step is independent of a crash that can stop its thread.
            Disable(Reductions.All);
        }

        for (var i = Threads.Length - 1; i > 0; i--)
        {
            if (Threads[i] == thread || (endsProcess && Heap[Threads[i], Thread.Memory] == memory))
            {
                Heap.Splice(ref this[World.Threads], i, 1);
            }
        }

        return Threads[0] == thread ? Halt.Finished : Halt.Paused;
    }
}
