using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>A scenario on optimistic locking: writers update a row only if its version is unchanged.</summary>
internal sealed class VersionCheckScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Writers = "writers";
    internal const string Arrival = "arrival";
    internal const string Retries = "retries";
    internal const string Resend = "resend";
    internal const string Think = "think";
    internal const string Lockstep = "lockstep";
    internal const string Blind = "blind";
    internal const string Unlimited = "unlimited";

    /// <inheritdoc/>
    public string Id => "version-check";

    /// <inheritdoc/>
    public int Version => 3;

    /// <inheritdoc/>
    public string Title => "Does optimistic locking save every change?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Writers, "Writers", "How many writers change the row.", "writers", 2, 100, 2),
        new OneOf(
            Arrival, "Arrival",
            "Round by round, all writers read, and then all of them write.",
            ["schedules", Lockstep]),
        new OneOf(
            Retries, "Maximum retries", "How many times a writer retries, once per round.",
            [Unlimited, .. Enumerable.Range(0, 11).Select(i => i.ToString(CultureInfo.InvariantCulture))]),
        new OneOf(
            Resend, "A retry", "Whether a retry reads the new version first, or sends the old version again.",
            ["re-read", Blind]),
        new WholeNumber(Think, "Think time", "The time from reading to writing.", "milliseconds", 0, 10_000, 100),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("based-on-newest", "Every acknowledged write was based on the version just before it."),
        new("all-stored", "Every writer's change is eventually saved."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Reread, recompute, and retry",
            "Each round has a winner, so all are done after as many rounds as there are writers. That adds up to "
            + "n(n+1)/2 attempts when n writers collide in lockstep.",
            $"retries={Unlimited}",
            $"arrival={Lockstep}&retries=0"),
        new(
            "Never resend an old version",
            "Versions never repeat, so a blind retry can only fail; one that reads again can match. Each retry "
            + "takes one more read.",
            "resend=re-read",
            $"arrival={Lockstep}&resend={Blind}"),
        new(
            "Wait a random time before a retry",
            "Writers that no longer run in lockstep do not make each other fail. The waiting adds latency."),
        new(
            "Shorten the time from reading to writing",
            "Only a write within that time can make another writer fail. It also leaves less time for work between the "
            + "read and the write."),
        new(
            "Use one atomic statement for hot rows",
            "No writer fails if there's no gap between reading and writing. Writers wait for the row instead."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => VersionCheckFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("If the writers run in lockstep, how many write attempts do they make in total?", "attempts", []),
        new("If the writers run in lockstep, how many of them succeed?", "successes", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new VersionCheckProgram(settings).ToModel();

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("read version -> v", "reads the row and its version"),
        ("compare-and-set version from v to v + 1 or retry", "saves if the version is unchanged"),
        ("compare-and-set version from v to v + 1 or stop", "saves if the version is unchanged"),
        ("count Saved", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new VersionCheckProgram(settings);
        var rounds = new LockstepRounds(program.Writers, program.MaxRetries, ReadsAgain: !program.Resends);
        var lockstep = RaceRun.Start(program.System, []).Finish();
        var builder = new RaceRunBuilder(this, settings, seed, program);
        VersionCheckFacts.AddFacts(builder, lockstep, rounds, settings.Whole(Think));
        return builder
            .Verdict(
                "based-on-newest", holds: true, "A write matches only the version that it read, so no change is lost.")
            .Verdict("all-stored", rounds.Successes == rounds.Writers, ExplainRounds(rounds))
            .Build(lockstep.Order);
    }

    private static string ExplainRounds(LockstepRounds rounds)
    {
        if (rounds.ReadsAgain)
        {
            return FormattableString.Invariant(
                $"In lockstep {rounds.Successes} of {rounds.Writers} writers can succeed, one in each round.");
        }

        return FormattableString.Invariant($"In lockstep 1 of {rounds.Writers} writers succeeds, in the first round; ")
            + "a version that is sent again never matches.";
    }
}
