namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>Runs the steps of the readers and the writer in every possible order.</summary>
/// <remarks>
/// A reader asks the cache, reads the database, and stores what it read. After a hit, the other two steps do nothing.
/// The writer changes the database, then the cache. Nothing expires, and the second delete isn't a step.
/// </remarks>
internal sealed class CacheSchedules
{
    private const int ReaderSteps = 3;
    private const int WriterSteps = 2;
    private const int OldPrice = 1;
    private const int NewPrice = 2;

    private readonly string _policy;
    private int _schedules;
    private int _stale;
    private int _rejected;

    private CacheSchedules(string policy)
    {
        _policy = policy;
    }

    /// <summary>Counts the interleavings that preserve each client's step order, by outcome.</summary>
    public static ScheduleEnds Count(Settings settings)
    {
        var schedules = new CacheSchedules(settings.Text(CacheRaceScenario.Policy));
        var initialReader = new Reader(Step: 0, Price: 0, IsCanceled: false);
        var readers = Enumerable.Repeat(initialReader, settings.Whole(CacheRaceScenario.Readers));
        schedules.Visit(new Moment([.. readers], WriterStep: 0, Cached: 0, IsRejected: false));
        return new ScheduleEnds(schedules._schedules, schedules._stale, schedules._rejected);
    }

    private void Visit(Moment now)
    {
        var isOver = now.WriterStep == WriterSteps;
        if (!isOver)
        {
            Visit(Write(now));
        }

        for (var i = 0; i < now.Readers.Count; i++)
        {
            if (now.Readers[i].Step < ReaderSteps)
            {
                isOver = false;
                Visit(Read(now, i));
            }
        }

        if (isOver)
        {
            _schedules++;
            if (now.Cached == OldPrice)
            {
                _stale++;
            }

            if (now.IsRejected)
            {
                _rejected++;
            }
        }
    }

    private Moment Write(Moment now)
    {
        var next = now with { WriterStep = now.WriterStep + 1 };
        if (now.WriterStep == 0)
        {
            return next;
        }

        if (_policy == CacheRaceScenario.Versioned)
        {
            return next with { Cached = NewPrice };
        }

        return next with
        {
            Cached = 0,
            Readers = [.. now.Readers.Select(reader => reader with { IsCanceled = reader.Step > 0 })],
        };
    }

    private Moment Read(Moment now, int index)
    {
        var reader = now.Readers[index];
        var next = reader with { Step = reader.Step + 1 };
        if (reader.Step == 0)
        {
            return With(now, index, now.Cached == 0 ? next : next with { Price = Reader.Hit });
        }

        // A hit ends the reader's work, so it has nothing to store.
        if (reader.Price == Reader.Hit)
        {
            return With(now, index, next);
        }

        if (reader.Step == 1)
        {
            return With(now, index, next with { Price = now.WriterStep == 0 ? OldPrice : NewPrice });
        }

        if (Rejects(now, reader))
        {
            return With(now, index, next) with { IsRejected = true };
        }

        return With(now, index, next) with { Cached = reader.Price };
    }

    private bool Rejects(Moment now, Reader reader) => _policy switch
    {
        CacheRaceScenario.Lease => reader.IsCanceled,
        CacheRaceScenario.Versioned => now.Cached > reader.Price,
        _ => false,
    };

    private static Moment With(Moment now, int index, Reader reader) =>
        now with { Readers = now.Readers.With(index, reader) };

    /// <summary>The progress of one reader.</summary>
    /// <param name="Step">How many of its steps are done.</param>
    /// <param name="Price">The version of the price that it read; 0 for none.</param>
    /// <param name="IsCanceled">Whether a delete has arrived since the reader's cache miss.</param>
    private sealed record Reader(int Step, int Price, bool IsCanceled)
    {
        public const int Hit = -1;
    }

    /// <summary>The progress of the readers and the writer.</summary>
    /// <param name="WriterStep">How many steps of the writer are done.</param>
    /// <param name="Cached">The version of the price in the cache; 0 for none.</param>
    /// <param name="IsRejected">Whether the cache has rejected a price.</param>
    private sealed record Moment(Sequence<Reader> Readers, int WriterStep, int Cached, bool IsRejected);
}

/// <summary>The number of interleavings, by outcome.</summary>
/// <param name="Schedules">The total number of interleavings.</param>
/// <param name="Stale">How many leave the old price in the cache.</param>
/// <param name="Rejected">How many make the cache reject a reader's price.</param>
internal sealed record ScheduleEnds(int Schedules, int Stale, int Rejected);
