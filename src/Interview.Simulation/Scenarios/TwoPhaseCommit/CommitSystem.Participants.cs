using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <content>What a participant can do.</content>
internal sealed partial class CommitSystem
{
    private IEnumerable<GuardedCommand<CommitState>> GetParticipantCommands(CommitState state, int i)
    {
        var name = Name(i);
        switch (state.Mail[i])
        {
            case CommitMail.None when state is { IsDown: false, Decision: CommitPart.Working }:
                yield return Can($"C asks {name} for its vote", With(state, i, CommitMail.Question), writer =>
                    writer.Send(Coordinator, name, $"C asks {name} for its vote."));
                break;
            case CommitMail.Question:
                yield return Can(
                    $"{name} votes yes",
                    With(state, i, CommitMail.Vote) with { Parts = state.Parts.With(i, CommitPart.InDoubt) },
                    writer =>
                    {
                        writer.Receive(i + 1, name, $"{name} is asked, and keeps its locks.");
                        writer.Send(i + 1, name, $"{name} votes yes.");
                    });
                break;
            case CommitMail.Vote:
                yield return Arrive(state, i);
                break;
            case CommitMail.Decision:
                yield return Can(
                    $"{name} learns the decision",
                    With(state, i, CommitMail.Answered) with { Parts = state.Parts.With(i, state.Decision) },
                    writer => writer.Receive(i + 1, name, $"{name} learns the decision: {Word(state.Decision)}."));
                break;
        }

        foreach (var command in GetOutageCommands(state, i))
        {
            yield return command;
        }

        if (!state.IsDown && state.Decision != CommitPart.Working && (state.Told & (1 << i)) == 0)
        {
            yield return SendDecision(state, i);
        }
    }

    private static GuardedCommand<CommitState> Arrive(CommitState state, int i)
    {
        var name = Name(i);
        if (state.IsDown)
        {
            return Can($"the vote of {name} finds C down", With(state, i, CommitMail.Answered), writer =>
                writer.Drop(Coordinator, name, $"The vote of {name} finds C down."));
        }

        return Can(
            $"C receives the vote of {name}",
            With(state, i, CommitMail.Answered) with { Votes = state.Votes | (1 << i) },
            writer => writer.Receive(Coordinator, name, $"C receives the vote of {name}."));
    }

    private static CommitState With(CommitState state, int i, CommitMail mail) =>
        state with { Mail = state.Mail.With(i, mail) };

    /// <summary>Returns a participant's options while the coordinator is down.</summary>
    private IEnumerable<GuardedCommand<CommitState>> GetOutageCommands(CommitState state, int i)
    {
        var aborts = $"{Name(i)} aborts on its own";
        if (!state.IsDown || state.Mail[i] is not (CommitMail.None or CommitMail.Answered))
        {
            yield break;
        }

        if (state.Parts[i] == CommitPart.Working)
        {
            yield return Can(
                aborts, state with { Parts = state.Parts.With(i, CommitPart.Aborted) }, i + 1, TraceEventKind.Timer);
        }
        else if (state.Parts[i] == CommitPart.InDoubt)
        {
            yield return Cannot(aborts, state, "It has voted yes: only the decision can free its locks.");
            yield return AskPeers(state, i);
        }
    }

    private GuardedCommand<CommitState> AskPeers(CommitState state, int i)
    {
        var name = $"{Name(i)} asks the other participants";
        var helper = Enumerable.Range(0, _count).Where(value => state.Parts[value] != CommitPart.InDoubt).ToArray();
        if (!_peersTalk || helper.Length == 0)
        {
            return Cannot(name, state, _peersTalk
                ? "All are in doubt, so no participant can help."
                : "With these settings, participants can't contact each other.");
        }

        var peer = helper.MaxBy(value => state.Parts[value]);
        var learnt = state.Parts[peer] == CommitPart.Committed ? CommitPart.Committed : CommitPart.Aborted;
        return Can(name, state with { Parts = state.Parts.With(i, learnt).With(peer, learnt) }, writer =>
        {
            writer.Exchange(i + 1, peer + 1, $"{Name(i)} asks {Name(peer)}.", state.Parts[peer] == CommitPart.Working
                ? $"{Name(peer)} has not voted, and aborts."
                : $"{Name(peer)} knows the decision.");
            writer.Exchange(
                peer + 1, i + 1, $"{Name(peer)} answers: {Word(learnt)}.", $"{Name(i)} has {Word(learnt)} too.");
        });
    }
}
