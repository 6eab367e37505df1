using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.HealthChecks;

/// <summary>A scenario that shows how many requests fail before a load balancer detects a dead server.</summary>
internal sealed class HealthChecksScenario : IScenario
{
    internal const string Servers = "servers";
    internal const string Rate = "rate";
    internal const string Interval = "interval";
    internal const string Threshold = "threshold";
    internal const string Policy = "policy";
    internal const string Retry = "retry";
    internal const string Passive = "passive";
    internal const string Objective = "objective";

    internal const string RoundRobin = "round-robin";
    internal const string Random = "random";
    internal const string TwoChoices = "two-choices";

    internal const string Share = "share";
    internal const string Detection = "detection";
    internal const string MeanDetection = "mean-detection";
    internal const string Failed = "failed";
    internal const string FailedOnAverage = "failed-on-average";
    internal const string Visible = "visible";
    internal const string ErrorShare = "error-share";

    internal const string WithinObjective = "within-objective";

    /// <inheritdoc/>
    public string Id => "health-checks";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A server dies. Do users notice?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Servers, "Servers", "How many servers share the requests.", "servers", 2, 50, 5),
        new WholeNumber(Rate, "Request rate", "Requests per second, across all servers.", "requests/s", 10, 10_000,
            1000),
        new WholeNumber(Interval, "Check interval", "The time between two checks of a server.", "seconds", 1, 60, 10),
        new WholeNumber(
            Threshold, "Threshold", "How many failures in a row remove a server.", "failures", 1, 5, 3),
        new OneOf(
            Policy, "Policy", "How a server is chosen: round robin, at random, or the less busy of two random ones.",
            [RoundRobin, Random, TwoChoices]),
        new Switch(
            Retry, "Retry elsewhere", "A client retries a failed request once, on a healthy server.", false),
        new Switch(
            Passive, "Passive checks", "Failed requests count as failed checks too.", false),
        new DecimalNumber(
            Objective, "Errors allowed", "The share of requests that may fail in the hour of the crash.", "%", 0.01m,
            10,
            0.1m),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(WithinObjective, "In the hour of the crash, the error rate stays within the limit.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Retry once on another server",
            "A dead server fails fast, so the client still has time to try a healthy one, and sees no error. Only "
            + "retry requests that are safe to repeat, and stay within a retry budget: if all servers are slow, "
            + "retries add load.",
            "retry=on"),
        new(
            "Count failed requests as failed checks",
            "Passive checks learn from the traffic itself, which is far more frequent than any check. One bad request "
            + "that fails everywhere can empty the pool, though, so cap how many servers may be out at a time.",
            "passive=on"),
        new(
            "Check more often",
            "The time until removal is interval x threshold. You send more checks, and with a low threshold, a short "
            + "pause or a lost packet removes a healthy server, which then flaps in and out.",
            "interval=5&threshold=2"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Share, "Dead server's share", "The share of requests that goes to it until it's removed.",
            string.Empty),
        new(
            Detection,
            "Time until removal",
            "The time until the server stops getting requests, if it crashes right after a check.",
            "seconds"),
        new(
            MeanDetection,
            "Mean time until removal",
            "The same for a crash at a random moment, with active checks only.",
            "seconds"),
        new(Failed, "Failed requests", "Requests sent to the dead server until it is removed, at most.", "requests"),
        new(
            FailedOnAverage,
            "Failed requests on average",
            "The same for a crash at a random moment, with active checks only.",
            "requests"),
        new(Visible, "Errors that clients see", "Failed requests that aren't retried on another server.", "requests"),
        new(
            ErrorShare, "Error rate", "The error rate that clients see in the hour of the crash.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("One server crashes right after a check. How many requests are sent to it until it is removed?", Failed,
            []),
        new("How many of them do clients see as errors?", Visible, []),
        new("What share of requests goes to the dead server until then?", Share, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new HealthChecksModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run, seed);
        return run.Build(HealthChecksTrace.Build(model));
    }
}
