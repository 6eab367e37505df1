using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>One breadth-first pass over a program's states that looks for a failing or stuck run.</summary>
internal sealed class BreadthFirstSearch
{
    /// <summary>The fraction of the budget at which to stop. The rest is reserved for sampling runs.</summary>
    private const double MaxBudgetUsed = 0.85;

    private readonly Machine _machine;
    private readonly Limits _limits;
    private readonly Scheduler _scheduler;
    private readonly StateHasher _hasher;
    private readonly StateQueue _queue = new();
    private int? _deadlock;

    public BreadthFirstSearch(Machine machine, Value[] start, Limits limits)
    {
        _machine = machine;
        _limits = limits;
        _scheduler = new(machine);
        _hasher = new(machine);
        machine.Load(start);
        Graph = new(_hasher.Compute());
        _queue.Enqueue(start);
    }

    public StateGraph Graph { get; }

    /// <summary>
    /// Whether to stop at the first deadlock. Set when an earlier pass found a stuck run, but no broken one.
    /// </summary>
    public bool StopsAtDeadlock { get; init; }

    /// <summary>The state that was expanded last.</summary>
    public ReadOnlyMemory<Value> Latest { get; private set; }

    /// <summary>The transitions of a run that is broken or stuck, if there is one.</summary>
    public List<int>? FailingPath { get; private set; }

    /// <summary>The limit that ended the search early, if any: "states", "memory", or "work".</summary>
    public string? ReachedLimit { get; private set; }

    public bool HasLongDelay { get; private set; }

    public int MaxThreads { get; private set; }

    /// <summary>Runs the search.</summary>
    /// <exception cref="RestartException">The program violated an assumption, so the results don't count.</exception>
    public void Run()
    {
        for (var state = StateGraph.Initial; state < Graph.Count && ReachedLimit is null; state++)
        {
            Expand(state);
            if (FailingPath is not null || (StopsAtDeadlock && _deadlock is not null))
            {
                break;
            }
        }

        if (FailingPath is null && (_deadlock ?? FindLivelock()) is { } stuck)
        {
            FailingPath = Graph.GetPath(stuck);
        }
    }

    private int? FindLivelock()
    {
        if (ReachedLimit is not null)
        {
            return null;
        }

        var canFinishByState = Graph.FindFinishing(maxDelay: Delay.Timeout);
        var canAlwaysFinish = !canFinishByState.Contains(false);
        return canAlwaysFinish ? null : Cycles.FindFirstTrapped(Graph);
    }

    private void Expand(int state)
    {
        Latest = _queue.Dequeue();
        var canProceed = false;
        foreach (var (transition, halt) in _scheduler.RunTransitions(Latest).Index())
        {
            if (halt == Halt.Failed)
            {
                FailingPath = [.. Graph.GetPath(state), transition];
                return;
            }

            var target = halt == Halt.Finished ? StateGraph.Finished : AddState(state, transition);
            Graph.AddEdge(state, target, _scheduler.Delay, _scheduler.DelayLine);
            HasLongDelay |= _scheduler.Delay == Delay.Long;

            // Waiting a minute or more isn't progress: a state with only such transitions counts as a deadlock.
            canProceed |= _scheduler.Delay != Delay.Long;
            ReachedLimit = FindReachedLimit();
            if (ReachedLimit is not null)
            {
                return;
            }
        }

        if (!canProceed)
        {
            _deadlock ??= state;
        }
    }

    private int AddState(int parent, int transition)
    {
        var nextNewState = Graph.Count;
        var state = Graph.GetOrAdd(_hasher.Compute(), parent, transition);
        if (state == nextNewState)
        {
            MaxThreads = Math.Max(MaxThreads, _machine.Threads.Length);
            _queue.Enqueue(_machine.Compact());
        }

        return state;
    }

    private string? FindReachedLimit()
    {
        if (Graph.Count >= _limits.States)
        {
            return "states";
        }

        if (Graph.Bytes + _queue.Bytes > _limits.Bytes)
        {
            return "memory";
        }

        return _machine.Budget.Used > MaxBudgetUsed ? "work" : null;
    }
}
