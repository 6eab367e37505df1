namespace Interview.Simulation.Kernel.Search;

/// <summary>Expands a large search level in chunks, in parallel if the system supports it.</summary>
/// <param name="space">The states.</param>
/// <param name="known">Returns the visited states. Called only on the search thread.</param>
/// <param name="threads">The maximum number of threads, including the search thread.</param>
/// <remarks>
/// The search thread merges one batch while workers expand the next, then joins them. Chunks are merged in order, so
/// results match a single-threaded search.
/// </remarks>
internal sealed class LevelExpander<TState, TAction>(
    StateSpace<TState, TAction> space, Func<KnownStates<TState>> known, int threads)
    where TState : IEquatable<TState>
{
    /// <summary>Kept small, so that threads finish a batch at about the same time.</summary>
    private const int StatesPerPart = 128;

    private const int PartsPerThread = 8;
    private const int MinStates = 4 * StatesPerPart;

    private StateSpace<TState, TAction>[]? _spaces;
    private LevelPart<TState, TAction>[] _parts = [];

    /// <summary>Set when a chunk exceeds its memory limit, after which no later chunk is started or merged.</summary>
    private volatile bool _isStopped;

    /// <summary>Expands a prefix of a level, stopping early if the successors use too much memory.</summary>
    /// <param name="index">The index of its first state.</param>
    /// <param name="room">Returns the remaining memory budget, in bytes.</param>
    /// <param name="merge">Merges each chunk in order on this thread, and returns false to stop.</param>
    /// <param name="cancel">Cuts the parts short.</param>
    /// <returns>The number of states expanded and merged.</returns>
    public int Expand(
        WaitingStates<TState> level,
        int index,
        Func<long> room,
        Func<LevelPart<TState, TAction>, bool> merge,
        CancellationToken cancel)
    {
        if (_isStopped || level.Count < MinStates)
        {
            return 0;
        }

        _spaces ??= CreateWorkers();
        var spaces = _spaces;
        var partCount = ((level.Count - 1) / StatesPerPart) + 1;
        var merged = 0;
        var assigned = 0;
        var shouldContinue = true;
        while (shouldContinue && merged < partCount)
        {
            var ready = assigned;
            var knownBefore = known();
            assigned = Math.Min(assigned + (_parts.Length / 2), partCount);
            var batch = new Batch(level, index, ready, assigned, room() / _parts.Length);
            Processors.RunWithWorkers(
                () =>
                {
                    shouldContinue = TryMergeParts(ref merged, ready, merge);
                    if (shouldContinue)
                    {
                        Work(batch, spaces[0], known(), cancel);
                    }
                },
                helpers: assigned > ready ? spaces.Length - 1 : 0,
                helper => Work(batch, spaces[helper + 1], knownBefore, cancel));
        }

        return Math.Min(merged * StatesPerPart, level.Count);
    }

    /// <summary>Merges the chunks that are ready, in order. Returns false if one is full or ends the search.</summary>
    private bool TryMergeParts(ref int merged, int ready, Func<LevelPart<TState, TAction>, bool> merge)
    {
        while (merged < ready)
        {
            var part = GetPart(merged);
            if (part.IsFull)
            {
                return false;
            }

            merged++;
            if (!merge(part))
            {
                return false;
            }
        }

        return true;
    }

    private void Work(
        Batch batch, StateSpace<TState, TAction> threadSpace, KnownStates<TState> knownStates, CancellationToken cancel)
    {
        while (!_isStopped && batch.Claim() is { } number)
        {
            var states = (number * StatesPerPart)..Math.Min((number + 1) * StatesPerPart, batch.Level.Count);
            GetPart(number).Start(threadSpace, knownStates, batch.Room);
            GetPart(number).Expand(batch.Level, states, batch.Index, cancel);
            if (GetPart(number).IsFull)
            {
                _isStopped = true;
            }
        }
    }

    private LevelPart<TState, TAction> GetPart(int number) => _parts[number % _parts.Length];

    private StateSpace<TState, TAction>[] CreateWorkers()
    {
        List<StateSpace<TState, TAction>> spaces = [space];
        while (spaces.Count < threads && space.ForAnotherThread() is { } another)
        {
            spaces.Add(another);
        }

        // There are parts for two batches: one is merged while the next is expanded.
        var partsPerBatch = spaces.Count == 1 ? 1 : spaces.Count * PartsPerThread;
        _parts = [.. Enumerable.Range(0, 2 * partsPerBatch).Select(_ => new LevelPart<TState, TAction>())];
        return [.. spaces];
    }

    /// <summary>A range of chunks that threads claim in order, each with a memory limit.</summary>
    private sealed record Batch(WaitingStates<TState> Level, int Index, int First, int End, long Room)
    {
        private int _claimed;

        public int? Claim()
        {
            var part = First + Interlocked.Increment(ref _claimed) - 1;
            return part < End ? part : null;
        }
    }
}
