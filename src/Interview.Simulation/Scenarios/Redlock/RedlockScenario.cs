using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;
using Numbers = Interview.Simulation.Formulas.Leases.Redlock;

namespace Interview.Simulation.Scenarios.Redlock;

/// <summary>A lock on a majority of independent servers, and what a server that forgets does to it.</summary>
public sealed class RedlockScenario : IPlayableScenario
{
    internal const string Servers = "n";
    internal const string Down = "down";
    internal const string Ttl = "ttl";
    internal const string Elapsed = "elapsed";
    internal const string Restart = "restart";
    internal const string Jump = "jump";
    internal const string Reached = "reached";

    /// <inheritdoc/>
    public string Id => "redlock";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Redlock: can two clients hold the same lock?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(Servers, "N, servers", "How many independent lock servers there are.", ["5", "3", "7"]),
        new WholeNumber(
            Down, "Servers down", "How many are down for both clients; those with the highest numbers.", "servers",
            0, 4, 0),
        new WholeNumber(
            Ttl, "Time to live", "After how long a server drops a key by itself.", "ms", 1000, 30_000, 10_000),
        new WholeNumber(
            Elapsed, "Time to acquire", "How long client 1 takes to ask the servers.", "ms", 0, 30_000, 120),
        new OneOf(
            Restart, "Restart of S1",
            "S1, which holds the key of client 1, restarts: it has lost its last writes (without fsync), it has them "
            + "(with fsync), or it stays out until every key it had is over (delayed). Or it does not restart.",
            ["without-fsync", "with-fsync", "delayed", "none"]),
        new WholeNumber(
            Jump, "Clock jump at S2",
            "How far the clock of S2, which also holds the key, jumps forward once the lock is acquired.", "ms", 0,
            30_000, 0),
        new OneOf(
            Reached, "Client 1 reaches",
            "Whether only a majority grants the lock to client 1, the others being out of its reach, or every server "
            + "that is up does.",
            ["majority", "all"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("one-holder", "At most one client holds the lock with a majority and time left.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Write every key to disk before answering (fsync always)",
            "A server that restarts still has the key and refuses the second client. Every lock and unlock now waits "
            + "for a disk write.",
            "restart=with-fsync"),
        new(
            "Keep a restarted server out for the longest time to live",
            "By then every key that it may have forgotten is over. If all servers restart, no client gets a lock for "
            + "that long.",
            "restart=delayed"),
        new(
            "Slew clocks instead of stepping them",
            "Redlock allows for clocks that drift a little, not for clocks that jump. Without jumps, a wrong clock "
            + "stays wrong for longer.",
            "jump=0",
            "restart=none&jump=30000"),
        new(
            "Let the resource compare fencing tokens",
            "Where a mistake costs more than work done twice, the resource must refuse a holder that has been "
            + "followed by another. Redlock issues no ordered token, so the token must come from elsewhere."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("majority", "Majority", "How many servers must grant the lock.", "servers"),
        new(
            "tolerates",
            "Servers that may be down",
            "How many servers can be down while a client can still get the lock.",
            "servers"),
        new("validity", "Validity left", "How long client 1 may trust the lock; 0 or less: not acquired.", "ms"),
        new("acquired", "Client 1 holds the lock", "Whether a majority granted it and time is left.", string.Empty),
        new("first-grants", "Grants to client 1", "How many servers granted the lock to client 1.", "servers"),
        new("second-grants", "Grants to client 2", "How many servers grant the lock to client 2.", "servers"),
        new("holders", "Holders", "How many clients hold the lock at the same time.", "clients"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("For how many milliseconds may client 1 trust the lock?", "validity", []),
        new("How many clients hold the lock at the same time?", "holders", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new RedlockSystem(RedlockModel.Of(settings)).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = RedlockModel.Of(settings);
        var (majority, tolerates) = (Numbers.Majority(model.Servers), Numbers.Tolerates(model.Servers));
        var second = model.SecondGrants.Length;
        return new RunBuilder(this, settings, seed)
            .Fact("majority", new WholeValue(majority.Value), majority.Steps)
            .Fact("tolerates", new WholeValue(tolerates.Value), tolerates.Steps)
            .Fact("validity", Milliseconds(model.Validity), Numbers.Validity(model.TtlMs, model.ElapsedMs).Steps)
            .Fact("acquired", new YesNoValue(model.FirstHolds), new FormulaStep(
                "A majority of grants, and validity above 0.",
                $"{model.FirstGrants} of {model.Majority} needed; {model.TimeLeft}"))
            .Fact("first-grants", new WholeValue(model.FirstGrants), new FormulaStep(
                model.ReachesAll ? "Every server that is up." : "A majority, as far as servers are up.",
                model.ReachesAll
                    ? $"{model.Servers} - {model.Down} = {model.FirstGrants}"
                    : $"min({model.Majority}, {model.Servers} - {model.Down}) = {model.FirstGrants}"))
            .Fact("second-grants", new WholeValue(second), new FormulaStep(
                "Servers that are up for client 2 and have no key of client 1.",
                second == 0 ? "none" : string.Join(", ", model.SecondGrants.Select(server => $"S{server + 1}"))))
            .Fact("holders", new WholeValue(model.Holders), new FormulaStep(
                "Clients with a majority and time left.",
                $"{(model.FirstHolds ? 1 : 0)} + {(model.SecondHolds ? 1 : 0)} = {model.Holders}"))
            .Verdict("one-holder", model.Holders < 2, Reason(model))
            .Build(RedlockTrace.Of(model));
    }

    private static FactValue Milliseconds(decimal number) => decimal.IsInteger(number)
        ? new WholeValue((int)number)
        : new DecimalValue((double)number, 2);

    private static string Reason(RedlockModel model)
    {
        var second = $"client 2 is granted {model.SecondGrants.Length} of the {model.Majority} that it needs";
        return model switch
        {
            { FirstHolds: true, SecondHolds: true } =>
                $"Client 1 has {model.FirstGrants} of {model.Servers} servers and "
                + $"{SpokenFigure.Rounded((double)model.Validity)} ms left, and {second}, because a server "
                + "forgot the key.",
            { FirstHolds: true } => $"Client 1 holds the lock, and {second}.",
            { FirstGrants: var grants } when grants < model.Majority =>
                $"Client 1 got {grants} of the {model.Majority} servers that it needs and gives up.",
            _ => $"Client 1 was too slow: the lock {model.Expired}.",
        };
    }
}
