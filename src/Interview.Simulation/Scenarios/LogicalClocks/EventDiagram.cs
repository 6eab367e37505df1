using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>Events on a grid of three processes and eight columns, and the messages between them.</summary>
/// <remarks>
/// In <c>a1b3-c4-d2-bc</c>, the first three parts list each process's events with their columns, and each further part
/// is a message. Messages only go to the right, so there's no cycle. An event receives at most one.
/// </remarks>
public sealed record EventDiagram(ImmutableArray<DiagramEvent> Events, ImmutableArray<DiagramMessage> Messages)
{
    public const int Columns = 8;
    public const int MinEvents = 2;
    public const int MaxMessages = 10;

    public static ImmutableArray<string> Processes { get; } = ["P1", "P2", "P3"];

    /// <summary>Returns the built-in or custom diagram that the <c>script</c> setting specifies.</summary>
    internal static EventDiagram FromSettings(Settings settings)
    {
        var text = settings.Text(LogicalClocksScenario.Script) switch
        {
            "ring" => "a1b3c8-d2e4f5-g3h6i7-be-fh-ic",
            "fan-out" => "a1b2c4-d1e3f7-g4h6i8-be-ch-gi",
            "relay" => "a2b5c7-d1e3f4-g5h6i8-ae-fg-hc",
            "crossing" => "a2b4c7-d2e4f5-g3h6i8-ae-db-fh",
            var custom => custom,
        };
        return TryParse(text)!;
    }

    internal static bool IsValid(string text) => TryParse(text) is not null;

    /// <summary>Converts the diagram to an event script, omitting lost messages.</summary>
    internal EventScript ToScript(Func<DiagramMessage, bool> isLost) => new(
        [.. Processes.Select(name => new ScriptProcess(name, default))],
        [.. Events.Select(item => new ScriptEvent(item.Name, item.Process, Reading: null))],
        [.. Events.Select((_, index) => FindSender(index, isLost))]);

    internal DiagramMessage? FindIncoming(int index) => Messages.FirstOrDefault(message => message.To == index);

    internal IEnumerable<DiagramMessage> ListOutgoing(int index) => Messages.Where(message => message.From == index);

    /// <summary>Returns the index of the event whose message reaches the given event, or null if none does.</summary>
    private int? FindSender(int index, Func<DiagramMessage, bool> isLost) =>
        FindIncoming(index) is { } message && !isLost(message) ? message.From : null;

    private static EventDiagram? TryParse(string text)
    {
        var parts = text.Split('-');
        var messageCount = parts.Length - Processes.Length;
        if (messageCount is < 0 or > MaxMessages)
        {
            return null;
        }

        var events = TryParseEvents(parts[..Processes.Length]);
        if (events is null || events.Count < MinEvents)
        {
            return null;
        }

        var messages = new List<DiagramMessage>();
        foreach (var part in parts[Processes.Length..])
        {
            var ends = part.Select(name => events.FindIndex(item => item.Name[0] == name)).ToList();
            if (ends.Count != 2 || ends.Contains(-1))
            {
                return null;
            }

            var from = ends[0];
            var to = ends[1];
            if (events[from].Column >= events[to].Column || messages.Exists(message => message.To == to))
            {
                return null;
            }

            messages.Add(new DiagramMessage(messages.Count, from, to));
        }

        return new EventDiagram([.. events], [.. messages]);
    }

    private static List<DiagramEvent>? TryParseEvents(string[] processes)
    {
        var events = new List<DiagramEvent>();
        foreach (var (process, text) in processes.Index())
        {
            var previousDigit = '0';
            foreach (var pair in text.Chunk(2))
            {
                if (pair is not [var name, var digit] || !char.IsAsciiLetterLower(name))
                {
                    return null;
                }

                var isColumnValid = digit > previousDigit && digit <= '0' + Columns;
                if (!isColumnValid || events.Exists(item => item.Name[0] == name))
                {
                    return null;
                }

                events.Add(new DiagramEvent($"{name}", process, digit - '1'));
                previousDigit = digit;
            }
        }

        return events;
    }
}

/// <summary>An event. Its process and column count from 0.</summary>
public sealed record DiagramEvent(string Name, int Process, int Column);

/// <summary>A message between two events, which are given by their indexes.</summary>
public sealed record DiagramMessage(int Index, int From, int To)
{
    public string Name => $"m{Index + 1}";

    /// <summary>Determines whether the settings drop this message. Only the first few have a switch.</summary>
    internal bool IsSwitchedOff(Settings settings) => Index < LogicalScripts.Messages.Length && !settings.IsOn(Name);
}
