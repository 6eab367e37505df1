using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>
/// A scenario in which a leaseholder pauses past its lease's expiry, and fencing tokens let storage reject its late
/// write.
/// </summary>
public sealed class LeaseAndFenceScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Ttl = "ttl";
    internal const string PauseStart = "pause-start";
    internal const string Pause = "pause";
    internal const string Renewal = "renewal";
    internal const string Fencing = "fencing";
    internal const string Announce = "announce";
    internal const string Precaution = "precaution";
    internal const string Crash = "crash";
    internal const string Recheck = "recheck";
    public const string Revoke = "revoke";
    internal const string Wait = "wait";
    public const int MaxPause = 60;

    /// <inheritdoc/>
    public string Id => "lease-and-fence";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Your lock expires while you hold it";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Ttl, "Time to live", "How long a grant or renewal of the lease is good for.", "s", 5, 30, 10),
        new WholeNumber(
            PauseStart, "Pause starts", "When A pauses. It acquired the lease at 0 s, with token 33.", "s",
            0, 10, 2),
        new WholeNumber(
            Pause,
            "Pause lasts",
            "How long A is paused. It writes as soon as it resumes, without checking the lease.",
            "s",
            0, MaxPause, 15),
        new Switch(
            Renewal, "Renewal", "Until it pauses, A renews the lease at intervals of one third of the TTL.", false),
        new Switch(
            Fencing, "Fencing", "Storage rejects a token lower than the highest it has seen.", false),
        new Switch(
            Announce, "Announce first", "A new holder shows its token to storage before it reads.", false),
        new OneOf(
            Precaution,
            "Other precaution",
            "A asks the lock service just before its pause, the lock service revokes A's token, or B waits for one "
            + "more TTL before it starts.",
            ["none", Recheck, Revoke, Wait]),
        new Switch(Crash, "A crashes", "A crashes when its pause would start, and never writes.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(
            "tokens-in-order",
            "Storage never accepts a lower token after a higher one, so the latest holder's value survives."),
        new("no-lost-write", "No applied write is overwritten by a client that has not read it."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Have storage check fencing tokens",
            "A late write carries a lower token than one already seen and is rejected, however long the pause was. "
            + "Storage has to support that check. Renewal alone fails, because a paused process cannot renew. "
            + "Rechecking the lease still leaves a gap between the check and the write.",
            "fencing=on"),
        new(
            "Show the new token to storage before reading",
            "From then on, no earlier holder can write, so what the new holder reads stays true until it writes. "
            + "Otherwise fencing only starts with its first write. It costs each new holder one more request.",
            "announce=on",
            "pause=9&fencing=on"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("stored", "Final value", "Whose value is in storage at the end of the run.", string.Empty),
        new("a-writes", "A writes at", "When A's write reaches storage.", "s"),
        new("a-accepted", "A's write accepted", "Whether storage accepts A's write.", string.Empty),
        new(
            "lease-ends", "A's lease expires", "When A's lease expires, whether or not A knows.",
            "s"),
        new("b-granted", "B gets the lease at", "When B gets the lease, with token 34.", "s"),
        new("b-writes", "B writes at", "When B's write reaches storage: 2 s after it starts.", "s"),
        new(
            "lost", "Lost write", "Whose applied write was overwritten by a client that had not read it.",
            string.Empty),
        new(
            "ends", "End of the run",
            "When the stored value is checked: at 20 s, or 5 s after A's write (B's, if A crashes).", "s"),
        new("takeover", "B takes over after", "How long after A crashes or pauses B can start its work.", "s"),
        new("renewals", "Renewals", "How often A renews its lease.", "times"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("Whose value is stored at the end of the run, at 20 s or 5 s after A writes?", "stored", ["A", "B"]),
        new("Does storage accept A's write?", "a-accepted", ["yes", "no"]),
    ];

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("value", "writer"), ("lease of A ends", ""), ("has read", "")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var story = LeaseStory.Of(settings);
        return new RunBuilder(this, settings, seed)
            .Fact("stored", new WordValue(story.Stored))
            .Fact(
                "a-writes",
                story.Crashes ? new WordValue("never") : Seconds(story.WriteOfAMs),
                ExplainWriteTime(story))
            .Fact("a-accepted", new YesNoValue(story.IsWriteOfAApplied), ExplainAcceptance(story))
            .Fact("lease-ends", Seconds(story.Last.EndsAtMs), new FormulaStep(
                "The last grant or renewal plus the TTL.",
                $"{Text(story.Last.GrantedAtMs)} + {settings.Text(Ttl)} = {Text(story.Last.EndsAtMs)} s"))
            .Fact("b-granted", Seconds(story.GrantOfBMs), new FormulaStep(
                "As soon as A's lease expires.", $"{Text(story.GrantOfBMs)} s"))
            .Fact("b-writes", Seconds(story.WriteOfBMs), new FormulaStep(
                "When B starts, plus the time its work takes.",
                $"{Text(story.ReadOfBMs)} + 2 = {Text(story.WriteOfBMs)} s"))
            .Fact("lost", new WordValue(story.Lost ?? "none"))
            .Fact("ends", Seconds(story.HorizonMs), ExplainEnd(story))
            .Fact("takeover", Seconds(story.TakeoverMs), new FormulaStep(
                "From when A stops until B starts.",
                $"max(0, {Text(story.ReadOfBMs)} - {Text(story.PausedAtMs)}) = {Text(story.TakeoverMs)} s"))
            .Fact("renewals", new WholeValue(story.Renewals))
            .Verdict("tokens-in-order", !story.AppliesSmallerAfterLarger, ExplainOrder(story))
            .Verdict("no-lost-write", story.Lost is null, ExplainLoss(story))
            .Result(new LeaseResult(settings, story))
            .Build(LeaseAndFenceTrace.Build(story));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new LeaseSystem(LeaseStory.Of(settings)).ToModel();

    internal static string Text(long milliseconds) => Figure.Format(milliseconds / 1000m, 3);

    private static FactValue Seconds(long milliseconds) => milliseconds % 1000 == 0
        ? new WholeValue((int)(milliseconds / 1000))
        : new DecimalValue(milliseconds / 1000.0, 3);

    private static FormulaStep ExplainWriteTime(LeaseStory story)
    {
        if (story.Crashes)
        {
            return new FormulaStep("A crashes first.", "no write");
        }

        return new FormulaStep(
            "The start of the pause plus its duration.",
            $"{Text(story.PausedAtMs)} + {Text(story.WriteOfAMs - story.PausedAtMs)} = {Text(story.WriteOfAMs)} s");
    }

    private static FormulaStep ExplainEnd(LeaseStory story) => new(
        story.Crashes ? "At least 20 s, and 5 s after B's write." : "At least 20 s, and 5 s after A's write.",
        $"max(20, {Text(story.AwaitedWriteMs)} + 5) = {Text(story.HorizonMs)} s");

    private static FormulaStep ExplainAcceptance(LeaseStory story)
    {
        if (story.Crashes)
        {
            return ExplainWriteTime(story);
        }

        if (story.GivesUp)
        {
            return new FormulaStep("A learns that its lease has expired.", "no write");
        }

        var seen = story.StepOfA.Before.HighestToken;
        return new FormulaStep(
            story.Fences ? "A's token compared with the highest seen so far." : "Storage doesn't check tokens.",
            seen is null ? $"{LeaseStory.TokenOfA}, the first token seen" : $"{LeaseStory.TokenOfA} after {seen}");
    }

    private static string ExplainOrder(LeaseStory story) => story switch
    {
        { Crashes: true } => "A crashes, and doesn't write.",
        { GivesUp: true } => "A learns that its lease has expired, and doesn't write.",
        { AppliesSmallerAfterLarger: true } =>
            $"A writes at {Text(story.WriteOfAMs)} s with token 33 over the write from B at {Text(story.WriteOfBMs)} s "
            + "with token 34.",
        { StepOfA.Applied: false } =>
            $"A arrives at {Text(story.WriteOfAMs)} s with token 33 and is rejected: storage has seen token 34.",
        _ => $"A writes at {Text(story.WriteOfAMs)} s, before storage has applied a write with token 34.",
    };

    private static string ExplainLoss(LeaseStory story) => story.Lost switch
    {
        "A" => $"B read at {Text(story.ReadOfBMs)} s, A wrote at {Text(story.WriteOfAMs)} s, and B overwrote it at "
            + $"{Text(story.WriteOfBMs)} s without knowing it.",
        "B" => $"A wrote at {Text(story.WriteOfAMs)} s over what B had written at {Text(story.WriteOfBMs)} s.",
        _ => "Each client that overwrote a value had read it.",
    };
}
