using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Clusters.Timed;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>The outcome of three-phase commit at the crash point configured for two-phase commit.</summary>
/// <remarks>The crash points are the same, but the decision is logged once all have confirmed the pre-commit.</remarks>
internal static class ThreePhaseOutcome
{
    private const long SettleMicroseconds = 5_000_000;
    private const int Coordinator = 0;
    private const int FirstParticipant = 1;

    /// <summary>Returns the outcome if the coordinator crashes permanently.</summary>
    public static string RunCrash(Settings settings) =>
        Compute(settings, (at, _) => ScheduledFault.Crash(at, Coordinator));

    /// <summary>Returns the outcome if the coordinator and first participant are partitioned from the rest.</summary>
    public static string RunPartition(Settings settings) => Compute(
        settings,
        (at, processes) => ScheduledFault.Partition(at, Partitions.Split(processes, Coordinator, FirstParticipant)));

    private static string Compute(Settings settings, Func<long, int, ScheduledFault> fault)
    {
        var participants = settings.Whole(TwoPhaseCommitScenario.Participants);
        var point = settings.Text(TwoPhaseCommitScenario.Crash);
        var noVoter = settings.Whole(TwoPhaseCommitScenario.NoVoter);
        var run = new TimedRun<ThreePhaseProcess, ThreePhaseMessage>(
            new ThreePhaseNode(participants) { NoVoter = noVoter }, new TimedOptions(participants + 1), seed: 1);
        while (!IsAt(point, run.States, noVoter) && run.Step())
        {
        }

        if (point != TwoPhaseCommitScenario.NoCrash)
        {
            run = run.Fork(seed: 1, [fault(run.Now, participants + 1)]);
        }

        run.RunUntil(run.Now + SettleMicroseconds);
        if (!ThreePhaseNode.AllAgree(run.States))
        {
            return "some commit and some abort";
        }

        return run.States[FirstParticipant].Phase == ThreePhase.Committed ? "commit" : "abort";
    }

    private static bool IsAt(string point, ReadOnlySpan<ThreePhaseProcess> states, int noVoter)
    {
        var coordinator = states[Coordinator];
        var hasNoVote = noVoter > 0 && states[noVoter].Phase == ThreePhase.Aborted;
        var isDecided = coordinator.Phase is ThreePhase.Committed or ThreePhase.Aborted;
        return point switch
        {
            TwoPhaseCommitScenario.AfterFirstVote => hasNoVote || BitOperations.PopCount(coordinator.Answers) == 1,
            TwoPhaseCommitScenario.AfterLastVote => hasNoVote || coordinator.Phase == ThreePhase.PreCommitted,
            TwoPhaseCommitScenario.AfterLogging => isDecided,
            TwoPhaseCommitScenario.AfterTellingOne => isDecided && coordinator.Sent == 1,
            TwoPhaseCommitScenario.AfterTellingAll => isDecided && coordinator.Sent == states.Length - 1,
            _ => true,
        };
    }
}
