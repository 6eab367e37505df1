using System.Text.RegularExpressions;
using Interview.Questions.Stories;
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

    /// <summary>
    /// Extracts variable values from a read, because a program's trace otherwise includes a shared variable only once
    /// it's written.
    /// </summary>
    public static IEnumerable<StateChange> ParseReads(TraceEvent happened) =>
        ReadRegex().Matches(happened.Kind == TraceEventKind.Receive ? happened.Text : "")
            .Select(found => new StateChange(found.Groups["name"].Value, found.Groups["value"].Value));

    /// <summary>The stage changes caused by an event.</summary>
    public IEnumerable<StageAction> Advance(int index)
    {
        var happened = trace.Events[index];
        var node = trace.Lanes[happened.Lane].Id;
        var variables = _variables[happened.Lane];

        StateChange[] changes =
        [
            .. ParseReads(happened)
                .Where(read => !variables.Exists(stateChange => stateChange.Variable == read.Variable)),
            .. happened.Changes,
        ];
        foreach (var change in changes)
        {
            var place = variables.FindIndex(stateChange => stateChange.Variable == change.Variable);
            variables.RemoveAll(stateChange => stateChange.Variable == change.Variable);
            variables.Insert(place < 0 ? variables.Count : place, change);
            if (change.Variable == Role)
            {
                var role = change.Value.Split(' ')[0];
                yield return new NodeBecomes(node, role == "follower" ? "" : role);
            }
        }

        var isWrong = happened.Kind == TraceEventKind.Violation;
        if (changes.Length > 0 || isWrong)
        {
            yield return new NodeShows(
                node, (HasLogs ? FormatLog(node, index) : null) ?? FormatCells(node, variables), isWrong);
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
        var shown = variables.Where(
            change => change.Variable != Role && !ObviousRegex().IsMatch($"{change.Variable} {change.Value}"))
            .Where(change => change != new StateChange("voted for", node))
            .Take(MaxVariables)
            .ToArray();
        return shown is [{ Value: ['{', .. var items, '}'] }]
            ? $"[{items}]"
            : string.Join(", ", shown.Select(FormatChange));
    }

    private static string FormatChange(StateChange change) => change switch
    {
        { Value: "yes" } => change.Variable,
        { Variable: "state" or "text" or "price" or "transfer" } or { Value: [>= '0' and <= '9', ' ', 'o', 'f', ..] }
            or { Variable: "value" or "write" or "effect", Value: [> '9', ..] } => change.Value,
        { Variable: "votes" or "likes" or "emails" or "refunds" } =>
            $"{change.Value} {(change.Value == "1" ? change.Variable[..^1] : change.Variable)}",
        { Variable: "read", Value: "new" or "old" } => $"sees {change.Value}",
        { Variable: [.., <= '9' or (>= 'A' and <= 'Z')] } => $"{change.Variable} = {change.Value}",
        _ => $"{change.Variable} {change.Value}",
    };

    /// <summary>Shows each entry as its term. An entry that replaced a committed one is marked wrong.</summary>
    private string? FormatLog(string node, int index)
    {
        var past = trace with { Events = trace.Events[..(index + 1)] };
        if (RaftServers.ReadServers(past).FirstOrDefault(view => view.Name == node) is not { } server)
        {
            return null;
        }

        var entries = server.Log.Select((term, place) => $"{term}{(place < server.Commit ? "*" : "")}"
            + (server.Lost.Any(lost => lost.WasCommitted && lost.Index == place) ? "!" : ""));
        return $"[{string.Join(", ", entries)}] term {server.Term}";
    }

    /// <summary>Matches values that the picture already shows or that add no information.</summary>
    [GeneratedRegex(
        @"^state (?:up|down|runs|crashed|paused|follows|leads)$|^link "
        + "|^(?:votes|promised|failures|requests) 0$| (?:none|no|nothing|open|–|)$",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ObviousRegex();

    [GeneratedRegex(
        @"reads (?<name>[a-z]+(?: [A-Z])?) = (?<value>-?\d+)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ReadRegex();
}
