using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.RaftLeaderCrash;

/// <summary>The outcomes of <c>raft-leader-crash</c> for every possible next leader.</summary>
/// <param name="Copies">How many servers, S1 first, have stored the command.</param>
/// <param name="IsAcknowledged">Whether the client got its answer.</param>
/// <param name="HasSerial">Whether commands carry serial numbers.</param>
/// <param name="Stories">A run for each of S2 to S5 as the first candidate.</param>
internal sealed record RaftLeaderCrashModel(
    int Copies, bool IsAcknowledged, bool HasSerial, ImmutableArray<RaftLeaderCrashStory> Stories)
{
    public ImmutableArray<RaftLeaderCrashStory> Leaders => [.. Stories.Where(story => story.Wins)];

    public ImmutableArray<RaftLeaderCrashStory> Keepers => [.. Leaders.Where(story => story.HasCommand)];

    public int MaxRuns => Leaders.Max(story => story.Runs);

    public bool AcknowledgedSurvives => !IsAcknowledged || Keepers.Length == Leaders.Length;

    /// <summary>The example run, in which the command executes the most times.</summary>
    public RaftLeaderCrashStory Shown => Leaders.MaxBy(story => story.Runs)!;

    public string WhySurvives
    {
        get
        {
            if (IsAcknowledged)
            {
                return $"{Keepers.Length} of {Leaders.Length} possible leaders have the command: {Names(Keepers)}.";
            }

            return $"The command was not acknowledged; {Keepers.Length} of {Leaders.Length} possible leaders "
                + $"{(Keepers.Length == 1 ? "has" : "have")} it.";
        }
    }

    public string WhyOnce
    {
        get
        {
            if (IsAcknowledged)
            {
                return "The client got its answer and does not retry.";
            }

            if (MaxRuns > 1)
            {
                return "The client retries, and if the next leader already has the command "
                    + $"({Names(Keepers)}) it runs {ProseNumber.Times(MaxRuns)}.";
            }

            return HasSerial
                ? "The client retries with the same serial number, and the command runs once."
                : "The client retries, and no possible leader has the command yet: it runs once.";
        }
    }

    public static RaftLeaderCrashModel Of(Settings settings)
    {
        var copies = settings.Whole(RaftLeaderCrashScenario.Copies);
        var serial = settings.IsOn(RaftLeaderCrashScenario.Serial);
        var acknowledged = settings.IsOn(RaftLeaderCrashScenario.Acknowledged)
            && copies >= RaftRules.Majority(RaftLeaderCrashStory.Servers);
        return new(
            copies,
            acknowledged,
            serial,
            [
                .. Enumerable.Range(1, RaftLeaderCrashStory.Servers - 1)
                    .Select(candidate => RaftLeaderCrashStory.Run(copies, acknowledged, serial, candidate)),
            ]);
    }

    public static string Names(ImmutableArray<RaftLeaderCrashStory> stories) => stories.IsEmpty
        ? "nobody"
        : string.Join(' ', stories.Select(story => $"S{story.Candidate + 1}"));
}
