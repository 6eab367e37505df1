using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>A scenario on optimistic locking: writers update a row only if its version is unchanged.</summary>
public sealed class VersionCheckScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Writers = "writers";
    internal const string Arrival = "arrival";
    internal const string Retries = "retries";
    internal const string Resend = "resend";
    internal const string Think = "think";
    internal const string Lockstep = "lockstep";
    internal const string Blind = "blind";
    internal const string Unlimited = "unlimited";
    public const int MaxScheduledWriters = 4;

    // The indexes of the shared variable and the counter that BuildSystem declares.
    private const int VersionVariable = 0;
    private const int StoredCounter = 0;

    /// <inheritdoc/>
    public string Id => "version-check";

    /// <inheritdoc/>
    public int Version => 2;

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
        new("In how many interleavings does every writer succeed on its first attempt?", "all-succeed", []),
        new("If the writers run in lockstep, how many of them succeed?", "successes", []),
    ];

    /// <inheritdoc/>
    /// <remarks>
    /// Steps interleave in any order. Writers retry only if the settings let all of them succeed, so a lower retry
    /// limit is modeled as no retries. The model has at most four writers, like the interleaving counts.
    /// </remarks>
    public IModel Model(Settings settings)
    {
        var rounds = new LockstepRounds(settings.Whole(Writers), RetriesOf(settings), settings.Text(Resend) != Blind);
        var writers = Math.Min(rounds.Writers, MaxScheduledWriters);
        var triesAgain = settings.Text(Arrival) == Lockstep && rounds.Successes == rounds.Writers;
        var system = BuildSystem(writers, triesAgain);
        return system.ToModel(
            system.InTheEnd("based-on-newest", state => state.Values[VersionVariable] == state.Counters[StoredCounter]),
            system.InTheEnd("all-stored", state => state.Counters[StoredCounter] == writers));
    }

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("v", "seen"),
        ("stored", "saved"),
        ("read version -> v", "reads the row and its version"),
        ("compare-and-set version from v to v + 1 or retry", "saves if the version is unchanged"),
        ("compare-and-set version from v to v + 1 or stop", "saves if the version is unchanged"),
        ("count stored", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var writers = settings.Whole(Writers);
        var rounds = new LockstepRounds(writers, RetriesOf(settings), settings.Text(Resend) != Blind);
        var space = writers <= MaxScheduledWriters ? ScheduleSpace.Of(BuildSystem(writers)) : null;
        var isLockstep = settings.Text(Arrival) == Lockstep;
        var builder = new RunBuilder(this, settings, seed);
        VersionCheckFacts.AddFacts(builder, space, rounds, settings.Whole(Think));
        builder
            .Verdict(
                "based-on-newest", holds: true, "A write matches only the version that it read, so no change is lost.")
            .Verdict(
                "all-stored",
                isLockstep && rounds.Successes == writers,
                isLockstep ? ExplainRounds(rounds) : ExplainSchedules(space, writers));
        if (isLockstep || space is null)
        {
            var attempts = isLockstep ? rounds : rounds with { Retries = 0, ReadsAgain = true };
            return builder.Build(VersionCheckTrace.Build(attempts, settings.Whole(Think)));
        }

        var run = ProgramRun.Of(space.System, space.ShortestWrong()!.Turns);
        return builder.Build(run.Trace, run.Choices);
    }

    internal static ProgramSystem BuildSystem(int writers, bool triesAgain = false) => new(
        ProgramText.Parse(
            FormattableString.Invariant(
                $"shared version = 0\ncounter stored\npromise stored = {writers} and version = stored"),
            writers,
            _ => "read version -> v\n"
                + $"compare-and-set version from v to v + 1 or {(triesAgain ? "retry" : "stop")}; count stored"),
        broken: state => FormattableString.Invariant(
            $"{state.Counters[0]} of {writers} writers saved their change; the others didn't try again."))
    {
        DescribeStatement = executed => executed.Statement is Count ? "reports success" : null,
    };

    private static int? RetriesOf(Settings settings) => settings.Text(Retries) == Unlimited
        ? null
        : int.Parse(settings.Text(Retries), CultureInfo.InvariantCulture);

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

    private static string ExplainSchedules(ScheduleSpace? space, int writers)
    {
        if (space is null)
        {
            return FormattableString.Invariant($"Each of {writers} writers fails if another one's change is stored ")
                + "between its read and its write, and none retries.";
        }

        return $"In {ProseNumber.Of((long)space.Wrong)} of {ProseNumber.Of((long)space.Total)} interleavings, some "
            + "writer fails on its first attempt, and none retries.";
    }
}
