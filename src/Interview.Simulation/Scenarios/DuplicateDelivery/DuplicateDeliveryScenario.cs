using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.DuplicateDelivery;

/// <summary>A scenario in which a consumer receives the same message twice.</summary>
internal sealed class DuplicateDeliveryScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Deliveries = "deliveries";
    internal const string Consumer = "consumer";
    internal const string CrashPoint = "crash";
    internal const string Key = "downstream-key";
    internal const string IdScope = "id";
    internal const string Concurrent = "concurrent";
    internal const string TwoMessages = "two-messages";
    internal const string PerDelivery = "delivery";
    internal const string PerContent = "content";
    internal const string ClaimFirst = "claim-then-call";
    internal const string MarkFirst = "mark-then-effect";
    internal const string InsertFirst = "insert-first";
    internal const string External = "external-effect";

    private static readonly ImmutableArray<string> CrashPoints =
        ["none", "after-step-1", "after-step-2", "after-step-3"];

    /// <inheritdoc/>
    public string Id => "duplicate-delivery";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The same message arrives twice. Is a check enough?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Deliveries, "The two deliveries",
            "If they're concurrent, their steps can interleave in any order. Two messages have the same content, "
            + "arrive in sequence, and should both take effect.",
            [Concurrent, "in-sequence", TwoMessages]),
        new OneOf(
            Consumer, "Consumer",
            "The message ID is unique, so only one worker can insert it. With a payment provider, the ID is inserted "
            + "first, too, but the refund is outside the transaction. A claim commits the ID before that call.",
            ["check-effect-mark", MarkFirst, InsertFirst, External, ClaimFirst]),
        new OneOf(
            CrashPoint, "Crash during first delivery",
            "The step after which the worker crashes. The message is then redelivered, with no concurrent delivery.",
            CrashPoints),
        new Switch(
            Key, "Downstream key",
            "The downstream service recognizes the message ID and ignores the duplicate.", false),
        new OneOf(
            IdScope, "What the ID identifies",
            "A message keeps its ID when it's redelivered. A delivery's ID is new each time, and a hash of the content "
            + "is the same for equal messages.",
            ["message", PerDelivery, PerContent]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("exactly-once", "The effect of each message is applied exactly once."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Insert the unique ID first, in the same transaction as the effect",
            "The second insert waits for the first and then finds the ID. A crash rolls back the ID and the effect "
            + "together. You need a table of IDs, in the same database as the effect.",
            $"consumer={InsertFirst}"),
        new(
            "Use one transaction to survive a crash between the two writes",
            "The ID and the effect commit atomically, so a redelivery never finds an ID without its effect. It "
            + "needs the same table of IDs.",
            $"consumer={InsertFirst}",
            $"consumer={MarkFirst}&crash=after-step-2"),
        new(
            "Send an idempotency key downstream",
            "No transaction spans both sides, so the other side has to recognize the duplicate. That only works if "
            + "the receiver supports keys, and remembers them long enough.",
            $"{Key}={Switch.On}",
            $"consumer={External}&crash=after-step-2"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("most-effects", "Most effects", "The most times that the effect can be applied.", "times"),
        new(
            "effects-in-sequence", "Effects in sequence",
            "How many times the effect is applied when the second delivery starts after the first finishes or crashes.",
            "times"),
        new(
            "after-crash", "After the crash",
            "Whether the effect ends up duplicated, lost, or applied once after the redelivery.",
            string.Empty),
        new(
            "applied-by", "Applied by",
            "Which delivery applies the effect if they run in sequence: the first, the second, both, or neither.",
            string.Empty),
        new("schedules", "Orders", "In how many orders the two workers can send their steps.", string.Empty),
        new("twice", "Orders with a duplicate", "How many orders apply the effect twice.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many times can the effect be applied, at most?", "most-effects", []),
        new(
            "The second delivery starts after the first finishes or crashes. What happens to the effect?",
            "after-crash",
            ["once", "duplicate", "lost"]),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new DeliveryProgram(settings).ToModel();

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("read processed -> found", "checks for the mark"),
        ("require found = 0", ""),
        ("update refunds = refunds + 1", "applies the effect"),
        ("count refunds", "calls the provider"),
        ("count refunds once", "calls the provider with an idempotency key"),
        ("insert processed or continue", "marks the message as processed"),
        ("insert processed", "marks the message as processed if it's new"),
        ("after A", ""),
        ("read id_1 -> found", "checks for the first ID"),
        ("read id_2 -> found", "checks for the second ID"),
        ("insert id_1 or continue", "marks the first ID as processed"),
        ("insert id_2 or continue", "marks the second ID as processed"),
        ("insert id_1", "marks the first ID as processed if it's new"),
        ("insert id_2", "marks the second ID as processed if it's new"),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new DeliveryProgram(settings);
        var firstDelivery = program.RunFirstClient();
        var sequence = firstDelivery.Finish();
        var effects = (int)program.CountEffects(sequence.Last);
        var appliedBy = (program.CountEffects(firstDelivery.Last), effects) switch
        {
            (_, 0) => "neither",
            (_, 2) => "both",
            (0, _) => "second",
            _ => "first",
        };
        var outcome = (effects - program.MessageCount) switch { < 0 => "lost", 0 => "once", _ => "duplicate" };
        return new RaceRunBuilder(this, settings, seed, program)
            .Highest("most-effects", program.CountEffects)
            .Fact("effects-in-sequence", new WholeValue(effects), sequence)
            .Fact("after-crash", new WordValue(outcome), sequence)
            .Fact("applied-by", new WordValue(appliedBy), sequence)
            .Count("schedules", _ => true)
            .Count("twice", state => program.CountEffects(state) > program.MessageCount)
            .CheckInvariants()
            .Build();
    }
}
