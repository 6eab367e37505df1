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
        return new StagedRun(promise, situation, Guess: null) { Picture = narrator.DrawSteered(run, situation) };
    }

    private int? FindLastEvent(int step) => run.Ends[step] == 0 ? null : run.Ends[step] - 1;

    private Moment NarrateStep(int step)
    {
        var first = run.Ends[step - 1];
        var end = run.Ends[step];
        var (happens, why) = SteeredStepText.Describe(_trace, first, end);
        return new Moment(happens, why, [.. BuildActions(first, end)], IsKept: null, FindLastEvent(step));
    }

    private Moment WithVerdict(Moment moment, int step) => run.Promise switch
    {
        { Standing: PropertyStanding.Broken } => run.Promise.Step == step ? moment with { IsKept = false } : moment,
        _ when run.IsOver && step == run.Length =>
            moment with { IsKept = true, Why = $"{moment.Why} The invariant held in this run.".TrimStart() },
        _ => moment,
    };

    private IEnumerable<StageAction> BuildActions(int first, int end)
    {
        foreach (var index in Enumerable.Range(first, end - first))
        {
            var happened = _trace.Events[index];
            var node = _trace.Lanes[happened.Lane].Id;
            if (happened is { Kind: TraceEventKind.Receive or TraceEventKind.Drop, Cause: { } cause })
            {
                var sent = _trace.Events[cause];
                var isLost = happened.Kind == TraceEventKind.Drop;
                if (sent.Lane != happened.Lane)
                {
                    var sender = _trace.Lanes[sent.Lane].Id;
                    yield return new MessageTravels([sender], [node], SteeredStepText.GetLabel(sent), isLost);
                }
            }

            if (CreateStatusAction(happened, node) is { } status)
            {
                yield return status;
            }

            foreach (var shown in _nodes.Advance(index))
            {
                yield return shown;
            }
        }
    }

    private StageAction? CreateStatusAction(TraceEvent happened, string node) => happened.Kind switch
    {
        TraceEventKind.Crash => new NodeRuns(node, IsUp: false),
        TraceEventKind.Restart => new NodeRuns(node, IsUp: true),
        TraceEventKind.Pause => new NodeBecomes(node, "paused"),
        TraceEventKind.Resume => new NodeBecomes(node, ""),
        TraceEventKind.Partition => new NetworkSplits(PartitionSides.Infer(_trace, happened)),
        TraceEventKind.Heal => new NetworkSplits([]),
        _ when happened.Changes.Contains(new("state", "leads")) && node != "Leader" => new NodeBecomes(node, "leader"),
        _ => null,
    };

    /// <summary>Puts each node in its row from the scenario's picture, or else with nodes of the same role.</summary>
    private ImmutableArray<StageRow> BuildRows()
    {
        var stage = (story?.Situations ?? []).Select(situation => situation.Stage)
            .Prepend(narrator.Narrate("").Stage)
            .MaxBy(CountKnownNodes);
        var order = stage.SelectMany(row => row.Nodes).Select(node => node.Name).ToList();
        return
        [
            .. _trace.Lanes
                .OrderBy(lane => order.IndexOf(lane.Id) is >= 0 and var place ? place : order.Count)
                .GroupBy(lane => FindRow(lane) ?? _trace.Lanes.Where(other => other.Role == lane.Role).Max(FindRow)
                    ?? stage.Length)
                .OrderBy(row => row.Key)
                .Select(row => new StageRow(
                    row.Count() > MaxInRow || (row.Key < stage.Length && stage[row.Key].IsCircle),
                    [.. row.Select(CreateNode)])),
        ];

        int? FindRow(Lane lane) => stage.Index().Where(row => row.Item.Nodes.Any(node => node.Name == lane.Id))
            .Select(row => (int?)row.Index).FirstOrDefault();
    }

    private static StageNode CreateNode(Lane lane) => new(lane.Id, lane.Role is "proposer" or "spare" ? lane.Role : "");

    private int CountKnownNodes(ImmutableArray<StageRow> stage) =>
        stage.SelectMany(row => row.Nodes).Count(node => _trace.Lanes.Any(lane => lane.Id == node.Name));
}
