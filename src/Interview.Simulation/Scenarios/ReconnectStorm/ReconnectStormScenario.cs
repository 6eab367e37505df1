using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.ReconnectStorm;

/// <summary>A scenario in which a server restarts and all its clients try to reconnect at the same time.</summary>
internal sealed class ReconnectStormScenario : IScenario
{
    internal const string Reconnect = "reconnect";
    internal const string Clients = "clients";
    internal const string Capacity = "capacity";
    internal const string Wait = "wait";
    internal const string Rejection = "rejection";

    internal const string EverySecond = "every-second";
    internal const string Backoff = "backoff";
    internal const string Jitter = "jitter";
    internal const string Drain = "drain";

    internal const string Peak = "peak";
    internal const string Overloaded = "overloaded";
    internal const string Attempts = "attempts";
    internal const string Offline = "offline";
    internal const string Delay = "delay";

    internal const string BackInAMinute = "back-in-a-minute";
    internal const string LoginKeepsUp = "login-keeps-up";

    /// <inheritdoc/>
    public string Id => "reconnect-storm";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "You restart a chat server. When is everyone back?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Reconnect, "Reconnect",
            "How the phones reconnect: they retry every second, back off exponentially, add jitter, or are drained "
            + "before the restart.",
            [EverySecond, Backoff, Jitter, Drain]),
        new WholeNumber(
            Clients, "Phones", "Phones that are connected to the server.", "phones", 1000, 1_000_000, 50_000),
        new WholeNumber(
            Capacity, "Capacity", "Logins that the service can handle for them per second.", "logins/s", 100, 100_000,
            5000),
        new WholeNumber(
            Wait, "First wait", "With backoff and jitter, the length of the first round.", "seconds", 1, 60, 1),
        new WholeNumber(
            Rejection, "Rejection", "The cost of rejecting a login, relative to accepting one.", "%", 0, 90, 20),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(BackInAMinute, "No phone is offline for more than 60 seconds."),
        new(LoginKeepsUp, "No second has more attempts than the login service can handle."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Start with a random wait",
            "The attempts are spread over more seconds than the logins take. It also takes that long until everyone is "
            + "back.",
            "reconnect=jitter&wait=20"),
        new(
            "Drain the server",
            "Phones move in small groups while the server is still up. Deployments get slower, and it doesn't help in "
            + "a crash.",
            "reconnect=drain"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Peak, "Busiest second", "The most attempts in a second.", "attempts"),
        new(
            Overloaded, "Overloaded seconds",
            "How many of the first 60 seconds have more attempts than the service can handle.", "seconds"),
        new(Attempts, "Attempts", "The attempts in the first 60 seconds.", "attempts"),
        new(Offline, "Longest time offline", "How long the last phone is offline.", "seconds"),
        new(Delay, "Restart delay", "How long the restart has to wait until all phones have left.", "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many attempts does the busiest second have?", Peak, []),
        new("How many of the first 60 seconds are overloaded?", Overloaded, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new ReconnectStormModel(settings);
        var run = new RunBuilder(this, settings, seed);
        ReconnectStormFacts.AddFacts(run, model);
        return run.Build(ReconnectStormTrace.Build(model));
    }
}
