using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>A loaded program as a transition system in which any thread can take the next step.</summary>
internal sealed class PythonSystem(Machine machine, Value[] start, Limits limits)
{
    /// <summary>A search that follows a loop can get too deep to replay. A few hundred rounds show the loop.</summary>
    private const int MaxReplayedTransitions = 500;

    private Reductions _latestReductions;

    public State Initial { get; } = new(start);

    /// <summary>The search that is running, or that ran last.</summary>
    public BreadthFirstSearch? LatestSearch { get; private set; }

    /// <summary>The number of search restarts. A restart can move the boundaries of earlier steps.</summary>
    public int Restarts { get; private set; }

    /// <summary>Searches until a pass violates none of its assumptions.</summary>
    /// <returns>That pass, and the steps of the failing run that it found, if any.</returns>
    public (BreadthFirstSearch Search, List<Move>? FailingRun) Search(Reductions reductions, bool stopsAtDeadlock)
    {
        machine.Reductions = reductions;
        while (true)
        {
            try
            {
                LatestSearch = new(machine, start, limits) { StopsAtDeadlock = stopsAtDeadlock };
                LatestSearch.Run();
                _latestReductions = machine.Reductions;
                var moves = LatestSearch.FailingPath is { } path ? GetMoves(path) : null;
                machine.Reductions = Reductions.None;
                return (LatestSearch, moves);
            }
            catch (RestartException)
            {
                Restarts++;
                machine.Budget.Spend(20_000);
            }
        }
    }

    /// <summary>Returns the first steps toward the deepest state, or null if they can't be repeated.</summary>
    public List<Move>? FindDeepestRun()
    {
        var graph = LatestSearch!.Graph;
        machine.Reductions = _latestReductions;
        try
        {
            return GetMoves([.. graph.GetPath(graph.Count - 1).Take(MaxReplayedTransitions)]);
        }
        catch (Exception error) when (error
            is OverBudgetException or RestartException or InvalidOperationException or ArgumentOutOfRangeException)
        {
            // Runs that were sampled since the search can have moved the boundaries of its steps.
            return null;
        }
    }

    /// <summary>Runs one step of a thread with the given choices. Returns null if the thread is blocked.</summary>
    public Move? Try(State state, int thread, int[] script)
    {
        machine.Load(state.Heap);
        machine.Choices.Set(script);
        machine.Budget.Spend(30);
        var next = machine.Step(thread) switch
        {
            Halt.Blocked => null,
            Halt.Finished => State.Finished,
            Halt.Failed => new([], machine.Failure),
            _ => new State(machine.Snapshot()),
        };
        return next is null ? null : new(thread, machine.Choices.Taken, next);
    }

    /// <summary>Splits a path's transitions into steps, and takes those again without any reduction.</summary>
    private List<Move> GetMoves(List<int> path)
    {
        machine.Budget.Renew(2 * limits.Work);
        var scheduler = new Scheduler(machine);
        var steps = new List<(int Thread, int[] Choices)>();
        var heap = start;
        foreach (var transition in path)
        {
            var halt = scheduler.RunTransitions(heap).ElementAt(transition);
            steps.AddRange(scheduler.GetSteps());
            heap = halt == Halt.Paused ? machine.Snapshot() : [];
        }

        machine.Reductions = Reductions.None;
        var moves = new List<Move>();
        var state = Initial;
        var bytes = 0L;
        foreach (var (thread, choices) in steps)
        {
            var move = Try(state, thread, choices)
                ?? throw new InvalidOperationException("A step that the search found is blocked.");
            state = move.Next;
            bytes += sizeof(int) * state.Heap.Length;
            if (bytes > limits.Bytes)
            {
                throw OverBudgetException.Memory;
            }

            moves.Add(move);
        }

        return moves;
    }
}
