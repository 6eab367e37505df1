using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Narrates a steered run from its trace: one moment for the start, and one per step.</summary>
internal sealed class SteeredRunNarrator(SteeredRun run, ScenarioStory? story, Narrator narrator)
{
    private const int MaxInRow = 7;

    private readonly Trace _trace = run.Trace;
    private readonly NodeLabelTracker _nodes = new(run.Trace, narrator.ListSteeredCells);

    public StagedRun Narrate(string promise, (string Happens, string Why)? opening, IEnumerable<string> absent)
    {
        var (happens, why) =
            opening ?? ("You decide what happens next.", SteeredStepText.DescribeOpening(_trace, run.Ends[0]));
        ImmutableArray<StageAction> start =
            [.. absent.Select(node => new NodeRuns(node, IsUp: false)), .. BuildActions(0, run.Ends[0])];
        Moment[] moments =
        [
            WithVerdict(new Moment(happens, why, start, IsKept: null, FindLastEvent(0)), 0),
            .. Enumerable.Range(1, run.Length).Select(step => WithVerdict(NarrateStep(step), step)),
        ];
        var situation = new Situation("Your run", "", BuildRows(), [.. moments]);
        return new StagedRun(promise, situation) { Picture = narrator.DrawSteered(run, situation) };
    }

    private int? FindLastEvent(int step) => run.Ends[step] == 0 ? null : run.Ends[step] - 1;

    private Moment NarrateStep(int step)
    {
        var first = run.Ends[step - 1];
        var end = run.Ends[step];
        var (happens, why) = SteeredStepText.Describe(_trace, first, end);
        return new Moment(happens, why, [.. BuildActions(first, end)], IsKept: null, FindLastEvent(step));
    }

    private Moment WithVerdict(Moment moment, int step)
    {
        if (run.Promise.Standing == PropertyStanding.Broken)
        {
            return run.Promise.Step == step ? moment with { IsKept = false } : moment;
        }

        if (run.IsOver && step == run.Length)
        {
            return moment with { IsKept = true, Why = $"{moment.Why} The invariant held in this run.".TrimStart() };
        }

        return moment;
    }

    private IEnumerable<StageAction> BuildActions(int first, int end)
    {
        foreach (var index in Enumerable.Range(first, end - first))
        {
            var traceEvent = _trace.Events[index];
            var node = _trace.Lanes[traceEvent.Lane].Id;
            if (traceEvent is { Kind: TraceEventKind.Receive or TraceEventKind.Drop, Cause: { } cause })
            {
                var sent = _trace.Events[cause];
                var isLost = traceEvent.Kind == TraceEventKind.Drop;
                if (sent.Lane != traceEvent.Lane)
                {
                    var sender = _trace.Lanes[sent.Lane].Id;
                    yield return new MessageTravels([sender], [node], sent.Message?.Label ?? "", isLost);
                }
            }

            if (CreateStatusAction(traceEvent, node) is { } status)
            {
                yield return status;
            }

            foreach (var shown in _nodes.Advance(index))
            {
                yield return shown;
            }
        }
    }

    private StageAction? CreateStatusAction(TraceEvent traceEvent, string node) => traceEvent.Kind switch
    {
        TraceEventKind.Crash => new NodeRuns(node, IsUp: false),
        TraceEventKind.Restart => new NodeRuns(node, IsUp: true),
        TraceEventKind.Pause => new NodeBecomes(node, "paused"),
        TraceEventKind.Resume => new NodeBecomes(node, ""),
        TraceEventKind.Partition => new NetworkSplits(ListSides(traceEvent)),
        TraceEventKind.Heal => new NetworkSplits([]),
        _ when traceEvent.Changes.Contains(new("state", "leads")) && node != "Leader" =>
            new NodeBecomes(node, "leader"),
        _ => null,
    };

    /// <summary>The nodes on each side of a partition. Unless its event names them, they're two halves.</summary>
    private ImmutableArray<ImmutableArray<string>> ListSides(TraceEvent cut)
    {
        var lanes = Enumerable.Range(0, _trace.Lanes.Length).ToArray();
        var middle = lanes.Length / 2;
        var split = cut.Data as NetworkSplit ?? new NetworkSplit(lanes[..middle], lanes[middle..]);
        return [.. split.Sides.Select(side => side.Select(lane => _trace.Lanes[lane].Id).ToImmutableArray())];
    }

    /// <summary>Puts each node in its row from the scenario's picture, or else with nodes of the same role.</summary>
    private ImmutableArray<StageRow> BuildRows()
    {
        var stage = (story?.Situations ?? []).Select(situation => situation.Stage)
            .Prepend(narrator.Narrate("").Stage)
            .MaxBy(CountKnownNodes);
        var order = stage.SelectMany(row => row.Nodes).Select(node => node.Name).ToList();
        var rows = _trace.Lanes.OrderBy(GetPosition).GroupBy(ChooseRow).OrderBy(row => row.Key);
        return [.. rows.Select(CreateRow)];

        int GetPosition(Lane lane)
        {
            var position = order.IndexOf(lane.Id);
            return position >= 0 ? position : order.Count;
        }

        int ChooseRow(Lane lane)
        {
            var sameRole = _trace.Lanes.Where(other => other.Role == lane.Role);
            return FindRow(stage, lane) ?? sameRole.Max(other => FindRow(stage, other)) ?? stage.Length;
        }

        StageRow CreateRow(IGrouping<int, Lane> row)
        {
            var isCircleInPicture = row.Key < stage.Length && stage[row.Key].IsCircle;
            return new StageRow(row.Count() > MaxInRow || isCircleInPicture, [.. row.Select(CreateNode)]);
        }
    }

    private static int? FindRow(ImmutableArray<StageRow> stage, Lane lane)
    {
        for (var row = 0; row < stage.Length; row++)
        {
            if (stage[row].Nodes.Any(node => node.Name == lane.Id))
            {
                return row;
            }
        }

        return null;
    }

    private static StageNode CreateNode(Lane lane) => new(lane.Id, lane.Role is "proposer" or "spare" ? lane.Role : "");

    private int CountKnownNodes(ImmutableArray<StageRow> stage) =>
        stage.SelectMany(row => row.Nodes).Count(node => _trace.Lanes.Any(lane => lane.Id == node.Name));
}
