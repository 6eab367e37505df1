using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>Builds the trace in which a slow reader stores its price after the delete.</summary>
internal sealed class CacheRaceTrace
{
    private const int Reader = 0;
    private const int Writer = 1;
    private const int Cache = 2;
    private const int Database = 3;
    private const long MicrosecondsPerSecond = 1_000_000;

    private readonly StaleTimes _times;
    private readonly TraceBuilder _trace = new(
    [
        new Lane("reader", "client"), new Lane("writer", "client"), new Lane("cache", "cache"),
        new Lane("database", "database"),
    ])
    {
        AtMicroseconds = 0,
    };

    private CacheRaceTrace(StaleTimes times)
    {
        _times = times;
    }

    public static Trace Build(StaleTimes times)
    {
        var run = new CacheRaceTrace(times);
        run.Read();
        run.Write();
        run.Stall();
        run.Store();
        if (times.IsStored)
        {
            run.End();
        }

        return run._trace.Build();
    }

    private static StateChange Price(string price) => new("price", price);

    private void Read()
    {
        _trace.Deliver(
            Reader, Cache, "The reader asks the cache for the price.", "The cache doesn't have it.", Price("none"));
        _trace.Deliver(
            Cache, Reader, "The cache answers with a miss.",
            _times.Policy == CacheRaceScenario.Lease
                ? "The reader gets a token with the miss."
                : "The reader has to ask the database.");
        _trace.SetMessageData(CacheRaceEvent.Miss);
        _trace.Deliver(
            Reader, Database, "The reader asks the database for the price.", "The database looks it up.", Price("$40"));
        _trace.Deliver(
            Database, Reader, "The database answers with $40.", "The reader has $40, and stalls.", Price("$40"));
        _trace.SetMessageData(CacheRaceEvent.OldPrice);
        _trace.SetData(CacheRaceEvent.Stall);
    }

    private void Write()
    {
        _trace.Deliver(
            Writer, Database, "The writer changes the price to $45.", "The database has the new price.", Price("$45"));
        _trace.SetMessageData(CacheRaceEvent.NewPrice);
        _trace.Deliver(Database, Writer, "The database confirms the change.", "The writer turns to the cache.");
        switch (_times.Policy)
        {
            case CacheRaceScenario.Versioned:
                _trace.Deliver(
                    Writer, Cache, "The writer stores $45 in the cache, with version 2.", "The cache has $45.",
                    Price("$45"));
                _trace.SetMessageData(CacheRaceEvent.NewPrice);
                break;
            case CacheRaceScenario.Lease:
                _trace.Deliver(
                    Writer, Cache, "The writer deletes the price from the cache.",
                    "There's nothing to delete, but the reader's token is canceled.", Price("none"));
                _trace.SetMessageData(CacheRaceEvent.Delete);
                break;
            default:
                _trace.Deliver(
                    Writer, Cache, "The writer deletes the price from the cache.", "There's nothing to delete yet.",
                    Price("none"));
                _trace.SetMessageData(CacheRaceEvent.Delete);
                break;
        }

        _trace.Deliver(Cache, Writer, "The cache confirms it.", "The writer is done.");
    }

    /// <summary>Adds the events that occur while the reader is stalled.</summary>
    private void Stall()
    {
        if (_times.IsVersionForgotten)
        {
            _trace.AtMicroseconds = _times.Ttl * MicrosecondsPerSecond;
            _trace.Add(Cache, TraceEventKind.Timer, "The $45 expires, and its version with it.", Price("none"));
        }

        if (_times.Policy == CacheRaceScenario.DeleteTwice && _times.Again <= _times.Stall)
        {
            DeleteAgain("There's still nothing to delete.");
        }
    }

    private void Store()
    {
        _trace.AtMicroseconds = _times.Stall * MicrosecondsPerSecond;
        const string Sending = "The reader stores $40 in the cache.";
        if (_times.IsStored)
        {
            _trace.Deliver(Reader, Cache, Sending, "The cache has $40, and it should be $45.", Price("$40"));
            _trace.SetMessageData(CacheRaceEvent.OldPrice);
            _trace.Deliver(Cache, Reader, "The cache confirms it.", "The reader is done.");
            return;
        }

        _trace.Deliver(
            Reader, Cache, Sending,
            _times.Policy == CacheRaceScenario.Lease
                ? "The cache rejects it, because the token is canceled."
                : "The cache rejects it, because it has a newer version.");
        _trace.SetMessageData(CacheRaceEvent.OldPrice);
        _trace.SetData(CacheRaceEvent.Rejection);
        _trace.Deliver(Cache, Reader, "The cache answers that it has rejected the price.", "The reader is done.");
    }

    private void End()
    {
        if (!_times.Holds)
        {
            _trace.AtMicroseconds = (_times.Stall + StaleTimes.MaxSeconds) * MicrosecondsPerSecond;
            _trace.Add(Cache, TraceEventKind.Violation, "A minute later, the cache still has the old price.");
        }
        else if (_times.IsDeletedAgain)
        {
            DeleteAgain("The old price is gone.");
        }
        else
        {
            _trace.AtMicroseconds = (_times.Stall + _times.Ttl) * MicrosecondsPerSecond;
            _trace.Add(Cache, TraceEventKind.Timer, "The old price expires.", Price("none"));
        }
    }

    private void DeleteAgain(string result)
    {
        _trace.AtMicroseconds = _times.Again * MicrosecondsPerSecond;
        _trace.Deliver(Writer, Cache, "The writer deletes the price from the cache again.", result, Price("none"));
        _trace.SetMessageData(CacheRaceEvent.Delete);
        _trace.Deliver(Cache, Writer, "The cache confirms it.", "The writer is done.");
    }
}
