using System.Text.RegularExpressions;
using Interview.Questions.Stories;
using Interview.Simulation.Programs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Derives each node's stage label from a trace's variables. Call it event by event.</summary>
internal sealed partial class NodeLabelTracker(Trace trace, Func<StateChange, IEnumerable<string>?> listCells)
{
    private const int MaxVariables = 3;
    private const string Role = "role";

    private readonly List<StateChange>[] _variables = [.. trace.Lanes.Select(_ => new List<StateChange>())];

    /// <summary>Whether the trace's servers have Raft logs.</summary>
    private bool HasLogs { get; } =
        trace.Events.Any(traceEvent => traceEvent.Changes.Any(change => change.Variable == "commit"));

    /// <summary>The stage changes caused by an event.</summary>
    public IEnumerable<StageAction> Advance(int index)
    {
        var traceEvent = trace.Events[index];
        var node = trace.Lanes[traceEvent.Lane].Id;
        var variables = _variables[traceEvent.Lane];

        // A program's trace has a shared variable only once it's written, so a read reveals its first value.
        var reads = (traceEvent.Data as ExecutedStep)?.Reads ?? [];
        StateChange[] changes =
        [
            .. reads.Where(read => !variables.Exists(stateChange => stateChange.Variable == read.Variable)),
            .. traceEvent.Changes,
        ];
        foreach (var change in changes)
        {
            var position = variables.FindIndex(stateChange => stateChange.Variable == change.Variable);
            if (position < 0)
            {
                variables.Add(change);
            }
            else
            {
                variables[position] = change;
            }

            if (change.Variable == Role)
            {
                var role = change.Value.Split(' ')[0];
                yield return new NodeBecomes(node, role == "follower" ? "" : role);
            }
        }

        var isWrong = traceEvent.Kind == TraceEventKind.Violation;
        if (changes.Length > 0 || isWrong)
        {
            var log = HasLogs ? FormatLog(node, index) : null;
            yield return new NodeShows(node, log ?? FormatCells(node, variables), isWrong);
        }
    }

    private string FormatCells(string node, List<StateChange> variables)
    {
        var cells = variables.Select(listCells).FirstOrDefault(list => list is not null);
        var label = FormatLabel(node, variables.FindAll(change => listCells(change) is null));
        return cells is null ? label : $"[{string.Join(", ", cells)}] {label}";
    }

    private static string FormatLabel(string node, List<StateChange> variables)
    {
        var shown = variables
            .Where(change => change.Variable != Role && !ObviousRegex().IsMatch($"{change.Variable} {change.Value}"))
            .Where(change => change != new StateChange("voted for", node))
            .Take(MaxVariables)
            .ToArray();

        // If the only value is a set, such as {a, b}, it's shown as cells.
        return shown is [{ Value: ['{', .. var items, '}'] }]
            ? $"[{items}]"
            : string.Join(", ", shown.Select(FormatChange));
    }

    private static string FormatChange(StateChange change) => change switch
    {
        { Value: "yes" } => change.Variable,
        { Variable: "state" or "text" or "price" or "transfer" } => change.Value,

        // A value such as "2 of 3", or a word, needs no name.
        { Value: [>= '0' and <= '9', ' ', 'o', 'f', ..] } => change.Value,
        { Variable: "value" or "write" or "effect", Value: [> '9', ..] } => change.Value,
        { Variable: "votes" or "likes" or "emails" or "refunds", Value: "1" } => $"1 {change.Variable[..^1]}",
        { Variable: "votes" or "likes" or "emails" or "refunds" } => $"{change.Value} {change.Variable}",
        { Variable: "read", Value: "new" or "old" } => $"sees {change.Value}",

        // A name that's one letter, or ends in a digit or a capital letter, would run into its value.
        { Variable: [_] or [.., <= '9' or (>= 'A' and <= 'Z')] } => $"{change.Variable} = {change.Value}",
        _ => $"{change.Variable} {change.Value}",
    };

    private static string FormatEntry(RaftServerView server, int index)
    {
        var entry = $"{server.Log[index]}";
        if (index < server.Commit)
        {
            entry += "*";
        }

        if (server.Lost.Any(lost => lost.WasCommitted && lost.Index == index))
        {
            entry += "!";
        }

        return entry;
    }

    /// <summary>Shows each entry as its term. An entry that replaced a committed one is marked wrong.</summary>
    private string? FormatLog(string node, int index)
    {
        var past = trace with { Events = trace.Events[..(index + 1)] };
        var server = RaftServers.ReadServers(past).FirstOrDefault(view => view.Name == node);
        if (server is null)
        {
            return null;
        }

        var entries = server.Log.Select((_, position) => FormatEntry(server, position));
        return $"[{string.Join(", ", entries)}] term {server.Term}";
    }

    /// <summary>Matches values that the picture already shows or that add no information.</summary>
    [GeneratedRegex(
        @"^state (?:up|down|runs|crashed|paused|follows|leads)$|^link "
        + "|^(?:votes|promised|failures|requests) 0$| (?:none|no|nothing|open|–|)$",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ObviousRegex();
}
