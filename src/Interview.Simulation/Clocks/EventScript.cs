using System.Collections.Immutable;

namespace Interview.Simulation.Clocks;

/// <summary>
/// A one-line description of processes and their events, such as <c>P1: a, b(send m); P2: c(receive m), d</c>.
/// </summary>
/// <remarks>
/// Each process's events happen in the order written, and a receive follows its send. No other order is implied. A
/// message has one send and any number of receives; with none, it is lost. <c>a@10</c> sets the physical clock reading,
/// <c>P1 from (10,0):</c> sets a process's initial hybrid clock, and <c>b(receive (9,5))</c> receives an external
/// message with that hybrid timestamp.
/// </remarks>
public sealed class EventScript
{
    /// <summary>Creates a script from parts that are known to have no cycle.</summary>
    internal EventScript(
        ImmutableArray<ScriptProcess> processes, ImmutableArray<ScriptEvent> events, ImmutableArray<int?> sendings)
    {
        Processes = processes;
        Events = events;
        Sendings = sendings;
        Execution = [.. SortCausally([.. events.Select(item => (item, Position: 0))])];
    }

    private EventScript(EventScriptReader reader)
    {
        Processes = reader.Processes;
        Events = [.. reader.Events.Select(entry => entry.Event)];
        Sendings = [.. reader.Events.Select(entry => FindSend(entry.Event, entry.Position))];
        Execution = [.. SortCausally(reader.Events)];
    }

    /// <summary>The processes, in script order.</summary>
    public ImmutableArray<ScriptProcess> Processes { get; }

    /// <summary>The events in script order, grouped by process.</summary>
    public ImmutableArray<ScriptEvent> Events { get; }

    /// <summary>For each event, the index of the matching send if it is a receive; otherwise null.</summary>
    public ImmutableArray<int?> Sendings { get; }

    /// <summary>The event indexes in one valid execution order, scheduling processes round-robin.</summary>
    public ImmutableArray<int> Execution { get; }

    /// <summary>Parses an event script.</summary>
    /// <param name="text">The script.</param>
    /// <exception cref="FormatException">
    /// The text is malformed, repeats a name, or receives a message that is never sent or can't have been sent yet. The
    /// error message starts with the one-based character position.
    /// </exception>
    internal static EventScript Parse(string text)
    {
        var reader = new EventScriptReader(text);
        reader.Read();
        return new EventScript(reader);
    }

    /// <summary>Computes each event's timestamp using custom clock rules.</summary>
    /// <typeparam name="T">The timestamp type.</typeparam>
    /// <param name="start">Returns a process's initial clock, given its index.</param>
    /// <param name="tick">
    /// Returns the timestamp of an event that receives no message from the script, given its index and the previous
    /// timestamp.
    /// </param>
    /// <param name="receive">
    /// Returns a receive's timestamp, given its index, the previous timestamp, and the send's.
    /// </param>
    /// <returns>One stamp for each event, in the order of <see cref="Events"/>.</returns>
    internal ImmutableArray<T> Stamps<T>(Func<int, T> start, Func<int, T, T> tick, Func<int, T, T, T> receive)
    {
        var clocks = Enumerable.Range(0, Processes.Length).Select(start).ToArray();
        var stamps = new T[Events.Length];
        foreach (var index in Execution)
        {
            var process = Events[index].Process;
            stamps[index] = Sendings[index] is { } sending
                ? receive(index, clocks[process], stamps[sending])
                : tick(index, clocks[process]);
            clocks[process] = stamps[index];
        }

        return [.. stamps];
    }

    private int? FindSend(ScriptEvent scriptEvent, int position)
    {
        if (scriptEvent.Sends is { } sent && Events.Count(other => AreEqual(other.Sends, sent)) > 1)
        {
            throw ScriptCursor.Fault(position, $"\"{sent}\" is sent more than once.");
        }

        if (scriptEvent.Receives is not { } message)
        {
            return null;
        }

        var sendIndexes =
            Enumerable.Range(0, Events.Length).Where(index => AreEqual(Events[index].Sends, message)).ToArray();
        if (sendIndexes.Length == 0)
        {
            throw ScriptCursor.Fault(position, $"\"{message}\" is received and never sent.");
        }

        return sendIndexes[0];
    }

    private Queue<int> GetQueueEvents(int process) =>
        new(Enumerable.Range(0, Events.Length).Where(index => Events[index].Process == process));

    private List<int> SortCausally(IReadOnlyList<(ScriptEvent Event, int Position)> parsedEvents)
    {
        var waiting = Enumerable.Range(0, Processes.Length).Select(GetQueueEvents).ToArray();
        var order = new List<int>();
        var done = new bool[Events.Length];
        while (order.Count < Events.Length)
        {
            var countBeforeRound = order.Count;
            foreach (var events in waiting)
            {
                if (!events.TryPeek(out var index))
                {
                    continue;
                }

                var isWaitingForSend = Sendings[index] is { } sending && !done[sending];
                if (!isWaitingForSend)
                {
                    order.Add(events.Dequeue());
                    done[index] = true;
                }
            }

            if (order.Count == countBeforeRound)
            {
                var stuck = waiting.Where(events => events.Count > 0).Min(events => events.Peek());
                throw ScriptCursor.Fault(
                    parsedEvents[stuck].Position,
                    $"\"{Events[stuck].Receives}\" is received before it could have been sent.");
            }
        }

        return order;
    }

    private static bool AreEqual(string? left, string right) => string.Equals(left, right, StringComparison.Ordinal);
}
