using System.Collections.Immutable;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Programs;

/// <summary>Narrates a schedule on the stage: one step per turn, with the thread's request and the response.</summary>
internal sealed class ScheduleNarrator
{
    private readonly Trace _trace;
    private readonly ImmutableArray<string> _nodes;
    private readonly OrderedDictionary<string, string>[] _values;

    private ScheduleNarrator(Trace trace, ImmutableArray<StateChange> initial)
    {
        _trace = trace;
        var threads = new NodeAliases(trace.Lanes[..^1].Select(lane => lane.Id), trace.Lanes.Length, "Others", "Store");
        _nodes = [.. threads.Nodes, "Store"];
        _values = [.. _nodes.Select(_ => new OrderedDictionary<string, string>(StringComparer.Ordinal))];
        Rows =
        [
            new StageRow(IsCircle: false, [.. threads.Nodes.Select(name => new StageNode(name, ""))]),
            new StageRow(IsCircle: false, [new StageNode("Store", "")]),
        ];
        Opening = [.. BuildStateActions(Store, initial)];
    }

    private ImmutableArray<StageRow> Rows { get; }

    private ImmutableArray<StageAction> Opening { get; }

    private int Store => _nodes.Length - 1;

    public static StagedRun Narrate(ProgramReport report)
    {
        var narrator = new ScheduleNarrator(report.Wrong?.Trace ?? report.Sample, report.Initial);
        var opening = new Moment(
            report.Wrong is null
                ? "One possible interleaving: the threads take turns."
                : "The interleaving that fails soonest.",
            "Between two steps of a thread, any other thread can run.",
            narrator.Opening,
            IsKept: null,
            Event: null);
        List<Moment> moments = [opening, .. narrator.NarrateTurns()];
        if (!moments.Exists(moment => moment.IsKept is not null))
        {
            var (happens, why, isKept) = report switch
            {
                { Wrong: not null } => ("The invariant is broken.", "No later step can save it.", false),
                { Counts: not null } => ("The invariant holds.", "It holds in every other interleaving too.", true),
                _ => ("This interleaving ends here.", "There are too many others to try them all.", (bool?)null),
            };
            moments.Add(new Moment(happens, why, [], isKept, Event: null));
        }

        return new StagedRun(
            report.Promise, new Situation("Your program", "", narrator.Rows, [.. moments]), Guess: null);
    }

    private IEnumerable<Moment> NarrateTurns()
    {
        int[] starts = [.. Enumerable.Range(0, _trace.Events.Length).Where(BeginsTurn), _trace.Events.Length];
        foreach (var (first, end) in starts.Zip(starts.Skip(1)))
        {
            var events = _trace.Events[first..end];
            var main = events.FirstOrDefault(traceEvent => traceEvent.Lane == Store) ?? events[0];
            var isBroken = main.Kind == TraceEventKind.Violation;
            var other = events[^1].Changes.IsEmpty ? events[0] : events[^1];
            yield return new Moment(
                main.Text,
                other == main ? "" : other.Text,
                [.. events.SelectMany(BuildActions)],
                isBroken ? false : null,
                end - 1);
        }
    }

    /// <summary>
    /// Determines whether an event starts a turn. A delivery belongs to its send, and the store's reply to the
    /// preceding request.
    /// </summary>
    private bool BeginsTurn(int index) => index == 0 || _trace.Events[index] switch
    {
        { Kind: TraceEventKind.Receive or TraceEventKind.Drop } => false,
        { Kind: TraceEventKind.Send } traceEvent => traceEvent.Lane != Store || _trace.Events[index - 1].Lane != Store,
        _ => true,
    };

    private IEnumerable<StageAction> BuildActions(TraceEvent traceEvent)
    {
        if (traceEvent.Cause is { } cause)
        {
            var sender = _nodes[_trace.Events[cause].Lane];
            yield return new MessageTravels(
                [sender], [_nodes[traceEvent.Lane]], "", traceEvent.Kind == TraceEventKind.Drop);
        }

        if (traceEvent.Kind == TraceEventKind.Crash)
        {
            yield return new NodeRuns(_nodes[traceEvent.Lane], IsUp: false);
        }

        var lane = traceEvent.Kind == TraceEventKind.Crash ? Store : traceEvent.Lane;
        foreach (var shown in BuildStateActions(lane, traceEvent.Changes, traceEvent.Kind == TraceEventKind.Violation))
        {
            yield return shown;
        }
    }

    private IEnumerable<StageAction> BuildStateActions(
        int lane, ImmutableArray<StateChange> changes, bool isWrong = false)
    {
        foreach (var change in changes)
        {
            _values[lane][change.Variable] = change.Value;
        }

        var text = string.Join(", ", _values[lane].Select(pair => $"{pair.Key} = {pair.Value}"));
        return changes.IsEmpty && !isWrong
            ? []
            : [new NodeShows(_nodes[lane], TryPageText.Truncate(text, 48), isWrong)];
    }
}
