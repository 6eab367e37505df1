using Interview.Simulation.Kernel;

namespace Interview.Simulation.Models;

/// <summary>Describes the enabled and disabled actions of <see cref="TwoPhaseCommit"/>.</summary>
internal static class TwoPhaseText
{
    public static string Name(TwoPhaseAction action)
    {
        var manager = GetName(action.Manager);
        return action.Kind switch
        {
            TwoPhaseActionKind.DecideCommit => "TM decides to commit",
            TwoPhaseActionKind.DecideAbort => "TM decides to abort",
            TwoPhaseActionKind.ReceivePrepared => $"TM receives Prepared from {manager}",
            TwoPhaseActionKind.Prepare => $"{manager} prepares",
            TwoPhaseActionKind.ChooseAbort => $"{manager} aborts on its own",
            TwoPhaseActionKind.ReceiveCommit => $"{manager} receives Commit",
            _ => $"{manager} receives Abort",
        };
    }

    public static void Disabled(TwoPhaseState state, int managers, ICollection<DisabledAction> into)
    {
        if (state.Coordinator != CoordinatorStatus.Init)
        {
            into.Add(new(
                state.IsCommitSent ? "TM decides to abort" : "TM decides to commit",
                $"TM has decided to {(state.IsCommitSent ? "commit" : "abort")}."));
        }
        else if (FindMissingVote(state, managers) is { } missing)
        {
            into.Add(new("TM decides to commit", $"TM has not received Prepared from {GetName(missing)}."));
        }

        for (var manager = 0; manager < managers; manager++)
        {
            if (state.GetStatus(manager) == ManagerStatus.Prepared)
            {
                into.Add(new(
                    $"{GetName(manager)} aborts on its own",
                    $"{GetName(manager)} has voted yes: only TM's decision can release it."));
            }
        }
    }

    public static string GetName(int manager) => $"RM{manager + 1}";

    private static int? FindMissingVote(TwoPhaseState state, int managers)
    {
        for (var manager = 0; manager < managers; manager++)
        {
            if (!state.IsReceived(manager))
            {
                return manager;
            }
        }

        return null;
    }
}
