using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Playback.Widgets;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.LogicalClocks;
using Interview.Simulation.Traces;
using static Interview.Playback.Narrators.Clocks.ClocksScene;

namespace Interview.Playback.Narrators.Clocks;

/// <summary>Describes and draws events with their Lamport or vector timestamps.</summary>
internal sealed class LogicalClocksNarrator : Narrator<LogicalClocksModel>
{
    protected override ImmutableArray<StageRow> Rows => StageActionReader.ReadStage("P1 | P2 | P3");

    private EventSelection Selected => field ??= new EventSelection(Result, Selection);

    public override ScenarioResult Summarize()
    {
        var (sentence, formula) = Selected.Describe();
        var outcome = JudgeDesign(isSafe: Result.ComparesVectors);
        if (outcome == DesignOutcome.Lucky && Selected.Text.Length == 0)
        {
            sentence = "Lamport timestamps work here, but only because no concurrent events got different ones.";
        }

        return new ScenarioResult(
            outcome,
            sentence,
            formula,
            new KeyFigure("Ordered pairs", $"{Result.Pairs.Length - Result.Concurrent.Length}"),
            new KeyFigure("Concurrent pairs", $"{Result.Concurrent.Length}"),
            new KeyFigure("Misleading pairs", $"{Result.Wrong.Length}"))
        {
            Hint = "Tap a dot to add an event. Drag to add a message.",
            Selection = Selected.Text,
            Taps = Selected.ListTaps(),
        };
    }

    public override StageScene Draw(Situation situation) =>
        CreateScene(Result, Events, GetTime) with { End = Events.Count, Selected = Selected.Draw() };

    /// <summary>Draws the events and messages without their timestamps.</summary>
    public override StageScene DrawStart()
    {
        var scene = CreateScene(Result, Events, GetTime);
        return scene with { End = Events.Count, Events = [.. scene.Events.Select(item => item with { Stamp = "" })] };
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var events = RunEvent.CreateAll(run.Raw);
        var model = Result.WithLost(message => FindDrop(events, message) is not null);
        return CreateScene(model, events, run.GetSceneTime) with { End = run.Length };
    }

    public override double GetTime(int number) => number;

    protected override IEnumerable<Moment> BuildMoments() =>
    [
        NarrateAt(
            -1,
            "Three processes each stamp their events.",
            Result.ComparesVectors
                ? "Each keeps a count for every process, not only for itself."
                : "Each has one counter."),
        .. Result.Script.Execution.Select(NarrateEvent),
        NarrateEnding(),
    ];

    private static RunEvent? FindEvent(IEnumerable<RunEvent> events, DiagramEvent item) =>
        events.FirstOrDefault(runEvent => item.Equals(runEvent.Data));

    private static RunEvent? FindDrop(IEnumerable<RunEvent> events, DiagramMessage message) =>
        events.FirstOrDefault(runEvent => message.Equals(runEvent.Data));

    private ClocksScene CreateScene(LogicalClocksModel model, IReadOnlyList<RunEvent> events, Func<int, double> getTime)
    {
        var grid = model.Diagram.Events
            .Select((item, index) => new GridEvent(
                item.Name, item.Process, item.Column, model.FormatStamp(index), FindTime(FindEvent(events, item))))
            .ToList();
        var messages = model.Diagram.Messages.Select(message => new Message(
            message.Name,
            message.From,
            message.To,
            Result.IsSwitchedOff(message) ? grid[message.From].At : FindTime(FindDrop(events, message))));
        return new ClocksScene(grid, [.. messages]) { Begin = -1 };

        double? FindTime(RunEvent? runEvent) => runEvent is null ? null : getTime(runEvent.Number);
    }

    private Moment NarrateEvent(int index)
    {
        var item = Result.Diagram.Events[index];
        var runEvent = FindEvent(Events, item)!;
        var stamp = Result.FormatStamp(index);
        if (Result.Script.Sendings[index] is { } sender)
        {
            return NarrateAt(
                runEvent,
                $"At {item.Name}, {runEvent.Lane} receives a message stamped {Result.FormatStamp(sender)}.",
                Result.ComparesVectors
                    ? $"It takes the larger of each count, adds 1 to its own, and gets {stamp}."
                    : $"It takes the larger of that and its own counter, adds 1, and gets {stamp}.");
        }

        var action = runEvent.Kind == TraceEventKind.Send ? "sends a message" : "does local work";
        return NarrateAt(
            runEvent, $"At {item.Name}, {runEvent.Lane} {action}.", $"It adds 1 to its own count, and gets {stamp}.");
    }

    private Moment NarrateEnding()
    {
        var sentence = Selected.Indexes.Count == 1
            ? "Every event now has its timestamp."
            : string.Concat(TextSpan.Parse(Selected.Describe().Sentence, controls: []).Select(span => span.Text));
        return NarrateAt(Events.Count, sentence, ExplainEnding());
    }

    private string ExplainEnding()
    {
        if (InvariantHolds)
        {
            return "In this run, the timestamps show exactly which events could have caused which.";
        }

        return "A smaller timestamp doesn't make an event the cause. "
            + $"The timestamps mislead you for {Prose.FormatCount(Result.Wrong.Length, "pair")}.";
    }
}
