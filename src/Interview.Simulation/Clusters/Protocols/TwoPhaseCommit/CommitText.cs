using System.Numerics;
using Interview.Simulation.Traces;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>Trace text for two-phase commit.</summary>
internal static class CommitText
{
    public static Lane Lane(int self, CommitOptions options)
    {
        if (self < options.Coordinators)
        {
            return new(options.Coordinators == 1 ? "C" : Text($"C{self + 1}"), "coordinator");
        }

        return new(Text($"P{self - options.Coordinators + 1}"), "participant");
    }

    public static string DescribeMessage(in CommitMessage message) => message.Kind switch
    {
        CommitMessageKind.Prepare => "a prepare request",
        CommitMessageKind.Yes => "yes",
        CommitMessageKind.No => "no",
        CommitMessageKind.Decide => $"\"{Format(message.Decision)}\"",
        CommitMessageKind.Ask => "a decision request",
        CommitMessageKind.InDoubt => "word that it is also in doubt",
        CommitMessageKind.Join => Text($"a call to ballot {message.Ballot}"),
        CommitMessageKind.Joined when message.LoggedIn < 0 => Text($"an empty log for ballot {message.Ballot}"),
        CommitMessageKind.Joined => Text($"its logged \"{Format(message.Decision)}\" for ballot {message.Ballot}"),
        CommitMessageKind.Log => Text($"\"{Format(message.Decision)}\" to log in ballot {message.Ballot}"),
        _ => Text($"an ack for ballot {message.Ballot}"),
    };

    public static void DescribeState(CommitProcess state, CommitOptions options, ICollection<StateChange> into)
    {
        if (state is Participant participant)
        {
            into.Add(new StateChange("phase", Phase(participant.Phase)));
            into.Add(new StateChange("locks", participant.HoldsLocks ? "held" : "free"));
            return;
        }

        var coordinator = (Coordinator)state;
        var votes = BitOperations.PopCount(coordinator.Votes);
        into.Add(new StateChange("votes", Text($"{votes} of {options.Participants}")));
        into.Add(new StateChange("log", Format(coordinator.Logged)));
        into.Add(new StateChange("decision", Format(coordinator.Outcome)));
    }

    private static string Phase(ParticipantPhase phase) => phase switch
    {
        ParticipantPhase.Working => "working",
        ParticipantPhase.Prepared => "in doubt",
        ParticipantPhase.Committed => "committed",
        _ => "aborted",
    };

    public static string Format(CommitDecision decision) => decision switch
    {
        CommitDecision.Commit => "commit",
        CommitDecision.Abort => "abort",
        _ => "none",
    };
}
