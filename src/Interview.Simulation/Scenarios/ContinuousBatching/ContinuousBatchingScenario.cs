using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ContinuousBatching;

/// <summary>A scenario that shows the capacity wasted when an LLM batch waits for its longest response.</summary>
internal sealed class ContinuousBatchingScenario : IScenario
{
    internal const string Batching = "batching";
    internal const string Slots = "slots";
    internal const string Batches = "batches";
    internal const string Short = "short";
    internal const string Long = "long";
    internal const string Static = "static";

    private const string Used = "used";
    private const string Wasted = "wasted";
    private const string LongestWait = "longest-wait";
    private const string Done = "done";
    private const string NoEmptySlot = "no-empty-slot";

    public string Id => "continuous-batching";

    public int Version => 1;

    public string Title => "Requests are waiting. How busy is the GPU?";

    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Batching,
            "Batching",
            "When a waiting request gets a slot: once the whole batch is done, or once any slot is free.",
            [Static, "continuous"]),
        new WholeNumber(Slots, "Batch size", "How many requests the model runs at the same time.", "slots", 2, 8, 4),
        new WholeNumber(Batches, "Queue", "How many full batches of requests are waiting.", "batches", 1, 4, 3),
        new WholeNumber(Short, "Short response", "How long most responses are.", "tokens", 10, 1000, 100),
        new WholeNumber(Long, "Long response", "How long one response in each batch is.", "tokens", 10, 4000, 800),
    ];

    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NoEmptySlot, "No slot is empty while a request waits.")];

    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Continuous batching",
            "The server decides after every step who runs next, so a finished request frees its slot immediately.",
            "batching=continuous"),
    ];

    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Used, "Slots in use", "The share of all slots and steps that produce a token.", ""),
        new(Wasted, "Wasted", "The tokens that empty slots could have produced while a request waited.", "tokens"),
        new(LongestWait, "Longest wait", "How long the last request waits for its slot.", "seconds"),
        new(Done, "All done after", "How long it takes until every response is complete.", "seconds"),
    ];

    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of the slots produces a token?", Used, []),
        new("After how many seconds is every response complete?", Done, []),
    ];

    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var schedule = new BatchSchedule(settings);
        var used = Fraction.Of(schedule.Tokens, schedule.Slots * schedule.Steps);
        var reason = schedule.Wasted == 0
            ? "Every slot is in use for as long as a request waits."
            : $"While requests wait, empty slots could have produced {ProseNumber.Count(schedule.Wasted, "token")}.";
        return new RunBuilder(this, settings, seed)
            .Fact(
                Used,
                Number.ToFactValue(used, 4),
                new FormulaStep(
                    "Tokens generated, divided by slots times steps.",
                    $"{schedule.Tokens} / ({schedule.Slots} x {schedule.Steps}) = {Figure.Format(used)}"))
            .Fact(Wasted, new WholeValue(schedule.Wasted))
            .Fact(LongestWait, Seconds(schedule.LastStart), ExplainSeconds(schedule.LastStart))
            .Fact(Done, Seconds(schedule.Steps), ExplainSeconds(schedule.Steps))
            .Verdict(NoEmptySlot, schedule.Wasted == 0, reason)
            .Build(BuildTrace(schedule, reason));
    }

    private static FactValue Seconds(int steps) => Number.ToFactValue(steps * BatchSchedule.SecondsPerStep, 2);

    private static FormulaStep ExplainSeconds(int steps) =>
        new("A step takes 20 ms.", $"{steps} x 0.02 = {Figure.Format(steps * BatchSchedule.SecondsPerStep)}");

    private static Trace BuildTrace(BatchSchedule schedule, string reason)
    {
        const long MicrosecondsPerStep = 20_000;
        const int QueueLane = 0;
        var trace = new TraceBuilder(
            [
                new Lane("Queue", "requests"),
                .. Enumerable.Range(1, schedule.Slots).Select(slot => new Lane($"Slot {slot}", "slot")),
            ]);
        foreach (var (number, request) in schedule.Requests.Index())
        {
            trace.AtMicroseconds = request.Start * MicrosecondsPerStep;
            trace.Add(
                request.Slot + 1,
                TraceEventKind.Local,
                $"Request {number + 1} starts, and its response will have {ProseNumber.Of(request.Tokens)} tokens.",
                new StateChange("request", $"{number + 1}"));
        }

        trace.AtMicroseconds = schedule.Steps * MicrosecondsPerStep;
        trace.Add(QueueLane, schedule.Wasted == 0 ? TraceEventKind.Local : TraceEventKind.Violation, reason);
        return trace.Build();
    }
}
