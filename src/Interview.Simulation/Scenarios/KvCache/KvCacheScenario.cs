using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.KvCache;

/// <summary>A scenario in which an LLM server runs out of KV cache memory as responses grow.</summary>
internal sealed class KvCacheScenario : IScenario
{
    internal const string Admission = "admission";
    internal const string Batch = "batch";
    internal const string Requests = "requests";
    internal const string Prompt = "prompt";
    internal const string Answer = "answer";
    internal const string Memory = "memory";
    internal const string Reserve = "reserve";
    internal const string Limit = "limit";

    private const string Running = "running";
    private const string Preempted = "preempted";
    private const string Recomputed = "recomputed";
    private const string LongestPause = "longest-pause";
    private const string Done = "done";
    private const string NoPause = "no-pause";

    public string Id => "kv-cache";

    public int Version => 1;

    public string Title => "How many LLM requests fit on one GPU?";

    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Admission,
            "Admission",
            "When a request may start: if its prompt fits, if the longest possible request would, or if its prompt "
            + "fits and the batch is below a limit.",
            ["prompt", Reserve, Limit]),
        new WholeNumber(
            Batch, "Limit", "How many requests may run at the same time, if there's a limit.", "requests", 1, 400, 100),
        new WholeNumber(Requests, "Requests", "How many requests arrive together.", "requests", 1, 400, 200),
        new WholeNumber(Prompt, "Prompt", "How long each prompt is.", "tokens", 100, 4000, 1000),
        new WholeNumber(Answer, "Response", "How long each response gets.", "tokens", 100, 4000, 3000),
        new WholeNumber(
            Memory, "KV cache", "How many tokens fit into the GPU's memory.", "tokens", 50_000, 2_000_000, 400_000),
    ];

    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NoPause, "A response that has started never has to stop for lack of memory.")];

    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Reserve the maximum",
            "Each request gets room for 8,000 tokens before it starts. That's always safe, "
            + "and most of the cache stays empty.",
            "admission=reserve"),
        new(
            "Limit the batch",
            "Admit as many requests as fit at the length that they usually reach. If responses get longer, you have "
            + "to lower the limit.",
            "admission=limit"),
    ];

    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Running, "Largest batch", "The most requests that run at the same time.", "requests"),
        new(Preempted, "Preempted", "How many responses are preempted partway through.", "requests"),
        new(Recomputed, "Recomputed", "The tokens that are dropped, and go through the prefill again.", "tokens"),
        new(LongestPause, "Longest pause", "The longest that a response stalls.", "seconds"),
        new(Done, "All done after", "How long it takes until every response is complete.", "seconds"),
    ];

    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many responses are preempted partway through?", Preempted, []),
        new("How many requests run at the same time, at most?", Running, []),
    ];

    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new KvCacheModel(settings);
        return new RunBuilder(this, settings, seed)
            .Fact(Running, new WholeValue(model.States.Max(state => state.Running)))
            .Fact(Preempted, new WholeValue(model.Preempted))
            .Fact(Recomputed, Number.ToFactValue(model.Recomputed))
            .Fact(LongestPause, Seconds(model.LongestPause), ExplainSeconds(model.LongestPause))
            .Fact(Done, Seconds(model.Steps), ExplainSeconds(model.Steps))
            .Verdict(NoPause, model.Preempted == 0, Explain(model))
            .Build(BuildTrace(model));
    }

    private static string Explain(KvCacheModel model)
    {
        if (model.Preempted == 0)
        {
            var peak = model.States.Max(state => state.Tokens);
            return $"The cache holds at most {ProseNumber.Of(peak)} of {ProseNumber.Of(model.Memory)} tokens.";
        }

        var answers = ProseNumber.Count(model.Preempted, "response");
        return $"The cache fills up, and {answers} must stop until there's room again.";
    }

    private static FactValue Seconds(int steps) => Number.ToFactValue(steps * KvCacheModel.SecondsPerStep, 2);

    private static FormulaStep ExplainSeconds(int steps) =>
        new("A step takes 20 ms.", $"{steps} x 0.02 = {Figure.Format(steps * KvCacheModel.SecondsPerStep)}");

    private static Trace BuildTrace(KvCacheModel model)
    {
        const long MicrosecondsPerStep = 20_000;
        const int QueueLane = 0;
        const int GpuLane = 1;
        var trace =
            new TraceBuilder([new Lane("Queue", "requests"), new Lane("GPU", "KV cache")]) { AtMicroseconds = 0 };
        var first = model.States[0];
        trace.Deliver(
            QueueLane,
            GpuLane,
            $"The server starts {ProseNumber.Count(first.Running, "request")}.",
            $"That takes {ProseNumber.Of(first.Tokens)} tokens of the cache.",
            RunningCount(first));
        if (model.States.FirstOrDefault(state => state.Paused > 0) is { } full)
        {
            trace.AtMicroseconds = full.Step * MicrosecondsPerStep;
            trace.Add(
                GpuLane,
                TraceEventKind.Violation,
                "The cache is full, so the request that started last is preempted.",
                RunningCount(full));
            var worst = model.States.MaxBy(state => state.Paused)!;
            trace.AtMicroseconds = worst.Step * MicrosecondsPerStep;
            trace.Add(
                QueueLane,
                TraceEventKind.Local,
                $"Preempted requests are back in line, {worst.Paused} at the peak.");
        }

        trace.AtMicroseconds = model.Steps * MicrosecondsPerStep;
        trace.Add(GpuLane, TraceEventKind.Local, "The last response is complete.", RunningCount(model.States[^1]));
        return trace.Build();
    }

    private static StateChange RunningCount(CacheState state) => new("running", $"{state.Running}");
}
