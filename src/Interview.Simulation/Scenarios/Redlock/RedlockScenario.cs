using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;
using Numbers = Interview.Simulation.Formulas.Leases.Redlock;

namespace Interview.Simulation.Scenarios.Redlock;

/// <summary>A scenario that shows how Redlock's majority-based lock fails when a server loses a key.</summary>
internal sealed class RedlockScenario : IPlayableScenario, IHasDisplayNames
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
            Down,
            "Servers down",
            "How many are down for both clients, starting with the highest-numbered server.",
            "servers",
            0, 5, 0),
        new WholeNumber(
            Ttl, "Time to live", "How long a server keeps a key before it expires.", "ms", 1000, 30_000, 10_000),
        new WholeNumber(
            Elapsed, "Time to acquire", "How long client 1 takes to ask the servers.", "ms", 0, 30_000, 120),
        new OneOf(
            Restart, "S1 restart",
            "Whether S1, which holds client 1's key, restarts, and how: it loses its last writes (without fsync), "
            + "keeps them (with fsync), or stays offline until all its keys have expired (delayed).",
            ["without-fsync", "with-fsync", "delayed", "none"]),
        new WholeNumber(
            Jump, "Clock jump at S2",
            "How far S2's clock jumps forward after the lock is acquired. S2 also holds the key.", "ms", 0,
            30_000, 0),
        new OneOf(
            Reached, "Client 1 reaches",
            "Whether client 1 can reach only a majority, or every server that's up.",
            ["majority", "all"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("one-holder", "At most one client holds an unexpired lock granted by a majority.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Write every key to disk before answering (fsync always)",
            "A server that restarts still has the key and refuses the second client. Every lock and unlock now waits "
            + "for a disk write.",
            "restart=with-fsync"),
        new(
            "Keep a restarted server offline for the longest TTL",
            "By then, every key that it may have forgotten has expired. If all servers restart, no client gets a "
            + "lock for that long.",
            "restart=delayed"),
        new(
            "Slew clocks instead of stepping them",
            "Redlock allows for clocks that drift a little, not for clocks that jump. Without jumps, a wrong clock "
            + "stays wrong for longer.",
            "jump=0",
            "restart=none&jump=30000"),
        new(
            "Have the resource check fencing tokens",
            "If a mistake costs more than duplicate work, the resource must reject stale lock holders. Redlock "
            + "issues no ordered token, so the token must come from elsewhere."),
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
        new(
            "validity",
            "Remaining validity",
            "How long client 1 may trust the lock. At 0 or less, it didn't acquire the lock.",
            "ms"),
        new(
            "acquired",
            "Client 1 holds the lock",
            "Whether a majority granted it and it hasn't expired.",
            string.Empty),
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

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("key", "holder")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = RedlockModel.Of(settings);
        var majority = Numbers.Majority(model.Servers);
        var tolerates = Numbers.Tolerates(model.Servers);
        var second = model.SecondGrants.Length;
        return new RunBuilder(this, settings, seed)
            .Fact("majority", new WholeValue(majority.Value), majority.Steps)
            .Fact("tolerates", new WholeValue(tolerates.Value), tolerates.Steps)
            .Fact("validity", Milliseconds(model.Validity), Numbers.Validity(model.TtlMs, model.ElapsedMs).Steps)
            .Fact("acquired", new YesNoValue(model.FirstHolds), new FormulaStep(
                "A majority of grants, and validity above 0.",
                $"{model.FirstGrants} of {model.Majority} needed; {model.TimeLeft}"))
            .Fact("first-grants", new WholeValue(model.FirstGrants), FirstGrantsStep(model))
            .Fact("second-grants", new WholeValue(second), new FormulaStep(
                "Servers that client 2 can reach and that don't hold client 1's key.",
                $"{second} of {model.Servers}"))
            .Fact("holders", new WholeValue(model.Holders), new FormulaStep(
                "Clients with a majority and an unexpired lock.",
                $"{(model.FirstHolds ? 1 : 0)} + {(model.SecondHolds ? 1 : 0)} = {model.Holders}"))
            .Verdict("one-holder", model.Holders < 2, Explain(model))
            .Build(RedlockTrace.Build(model));
    }

    private static FormulaStep FirstGrantsStep(RedlockModel model)
    {
        if (model.ReachesAll)
        {
            return new("Every server that is up.", $"{model.Servers} - {model.Down} = {model.FirstGrants}");
        }

        return new(
            "A majority, or all live servers if fewer are up.",
            $"min({model.Majority}, {model.Servers} - {model.Down}) = {model.FirstGrants}");
    }

    private static FactValue Milliseconds(decimal number) => decimal.IsInteger(number)
        ? new WholeValue((int)number)
        : new DecimalValue((double)number, 2);

    private static string Explain(RedlockModel model)
    {
        var second = $"client 2 is granted {model.SecondGrants.Length} of the {model.Majority} that it needs";
        if (model.FirstHolds && model.SecondHolds)
        {
            return $"Client 1 has {model.FirstGrants} of {model.Servers} servers and "
                + $"{ProseNumber.Rounded((double)model.Validity)} ms left, and {second}, because a server "
                + "forgot the key.";
        }

        if (model.FirstHolds)
        {
            return $"Client 1 holds the lock, and {second}.";
        }

        if (model.FirstGrants < model.Majority)
        {
            return $"Client 1 got {model.FirstGrants} of the {model.Majority} servers that it needs and gives up.";
        }

        return $"Client 1 was too slow: the lock {model.Expired}.";
    }
}
