using Interview.Simulation.Programs;

namespace Interview.Playback.Races;

/// <summary>Something that the clients share, whose state the board shows after each step.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Read">Returns its value in a state.</param>
public sealed record RaceColumn(string Name, Func<ProgramState, RaceValue> Read)
{
    private const string Empty = "–";

    /// <summary>Matches no thread, so <see cref="Rows.Holder"/> doesn't exclude any.</summary>
    private const int NoThread = -1;

    /// <summary>Lists the columns. Each variable's column has the same index as the variable.</summary>
    internal static IEnumerable<RaceColumn> ListAll(ConcurrentProgram program)
    {
        foreach (var (index, variable) in program.Variables.Index())
        {
            yield return new(variable.Name, state => variable.Storage switch
            {
                Storage.Queue => ReadQueue(state.Events!),
                Storage.Key when state.Ttls[index] == RedisKeys.Missing => new("nil"),
                _ => ReadRow(program, state, index),
            });
        }

        if (program.Queue is not null)
        {
            yield return new("broker", state => new(FormatEvents(state.Events!.Published.Select(id => $"{id}"))));
        }

        foreach (var (index, mutex) in program.Mutexes.Index())
        {
            yield return new(mutex, state => ReadMutex(state, index));
        }

        foreach (var counter in program.Counters.Except(program.Labels.HiddenCounters, StringComparer.Ordinal))
        {
            var index = program.Counters.IndexOf(counter);
            yield return new(counter, state => new(program.FormatValue(state.Counters[index])));
        }
    }

    private static RaceValue ReadRow(ConcurrentProgram program, ProgramState state, int row)
    {
        var writer = FindThread(state.Threads, thread => thread.Open is { } open && Rows.Has(open.Written, row));
        return new RaceValue(Format(state.Values[row]))
        {
            Holder = Rows.Holder(state, NoThread, row),
            Writer = writer,
            Uncommitted = writer is { } thread ? Format(Rows.Newest(state, thread, row)) : null,
        };

        string Format(long value) => (program.Variables[row].Storage, value) switch
        {
            (Storage.Marker, 0) => "no",
            (Storage.Marker, _) => "yes",
            _ => program.FormatValue(value),
        };
    }

    private static RaceValue ReadMutex(ProgramState state, int mutex)
    {
        var holder = FindThread(state.Threads, thread => Rows.Has(thread.Held, mutex));
        return holder is null ? new("free") : new("held") { Holder = holder };
    }

    private static RaceValue ReadQueue(BrokerState queue)
    {
        var inserted = queue.Clients.SelectMany(client => client.Inserted).ToList();
        var withUncommitted = queue.Committed.Concat(inserted)
            .Order()
            .Select(id => inserted.Contains(id) ? $"({id})" : $"{id}");
        return new RaceValue(FormatEvents(queue.Committed.Order().Select(id => $"{id}")))
        {
            Writer = FindThread(queue.Clients, client => client.Inserted.Count > 0),
            Uncommitted = inserted.Count > 0 ? FormatEvents(withUncommitted) : null,
        };
    }

    private static string FormatEvents(IEnumerable<string> ids) => string.Join(' ', ids.DefaultIfEmpty(Empty));

    private static int? FindThread<T>(IEnumerable<T> threads, Predicate<T> match)
    {
        var index = threads.ToList().FindIndex(match);
        return index >= 0 ? index : null;
    }
}

/// <summary>A column's committed value, and what's happening to it.</summary>
public sealed record RaceValue(string Text)
{
    /// <summary>The value that <see cref="Writer"/> has written but not committed.</summary>
    public string? Uncommitted { get; init; }

    public int? Writer { get; init; }

    /// <summary>The client that holds its lock.</summary>
    public int? Holder { get; init; }

    /// <summary>Whether the step committed a write to it.</summary>
    public bool IsSaved { get; init; }
}
