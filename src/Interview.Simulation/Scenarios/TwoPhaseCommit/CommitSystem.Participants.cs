using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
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
                yield return Can($"C asks {name} for its vote", WithMail(state, i, CommitMail.Question), writer =>
                {
                    writer.Send(Coordinator, GetLane(i), name, $"C asks {name} for its vote.");
                    writer.SetData(new CommitMessage(CommitMessageKind.Prepare));
                    writer.SetMessageLabel("vote");
                });
                break;
            case CommitMail.Question:
                yield return Vote(state, i);
                break;
            case CommitMail.Vote:
                yield return DeliverVote(state, i);
                break;
            case CommitMail.Decision:
                yield return Can(
                    $"{name} learns the decision",
                    WithMail(state, i, CommitMail.Answered) with { Parts = state.Parts.With(i, state.Decision) },
                    writer => writer.Receive(GetLane(i), name, $"{name} learns the decision: {Word(state.Decision)}."));
                break;
        }

        foreach (var command in GetOutageCommands(state, i))
        {
            yield return command;
        }

        var isNotified = (state.Told & GetBit(i)) != 0;
        if (!state.IsDown && state.Decision != CommitPart.Working && !isNotified)
        {
            yield return SendDecision(state, i);
        }
    }

    private GuardedCommand<CommitState> Vote(CommitState state, int i)
    {
        var name = Name(i);
        var (vote, part, effect) = GetBit(i) == _noVoterMask
            ? ("no", CommitPart.Aborted, "aborts")
            : ("yes", CommitPart.InDoubt, "keeps its locks");
        return Can(
            $"{name} votes {vote}",
            WithMail(state, i, CommitMail.Vote) with { Parts = state.Parts.With(i, part) },
            writer =>
            {
                writer.Receive(GetLane(i), name, $"{name} is asked to vote, and {effect}.");
                writer.Send(GetLane(i), Coordinator, name, $"{name} votes {vote}.");
                writer.SetData(
                    new CommitMessage(part == CommitPart.InDoubt ? CommitMessageKind.Yes : CommitMessageKind.No));
                writer.SetMessageLabel(vote);
            });
    }

    private static GuardedCommand<CommitState> DeliverVote(CommitState state, int i)
    {
        var name = Name(i);
        if (state.IsDown)
        {
            return Can($"the vote from {name} finds C down", WithMail(state, i, CommitMail.Answered), writer =>
                writer.Drop(Coordinator, name, $"The vote from {name} finds C down."));
        }

        return Can(
            $"C receives the vote from {name}",
            WithMail(state, i, CommitMail.Answered) with { Votes = state.Votes | GetBit(i) },
            writer => writer.Receive(Coordinator, name, $"C receives the vote from {name}."));
    }

    private static CommitState WithMail(CommitState state, int i, CommitMail mail) =>
        state with { Mail = state.Mail.With(i, mail) };

    /// <summary>Returns a participant's options while the coordinator is down.</summary>
    private IEnumerable<GuardedCommand<CommitState>> GetOutageCommands(CommitState state, int i)
    {
        var abortName = $"{Name(i)} aborts on its own";
        if (!state.IsDown || state.Mail[i] is not (CommitMail.None or CommitMail.Answered))
        {
            yield break;
        }

        if (state.Parts[i] == CommitPart.Working)
        {
            yield return Can(
                abortName, state with { Parts = state.Parts.With(i, CommitPart.Aborted) }, GetLane(i),
                TraceEventKind.Timer);
        }
        else if (state.Parts[i] == CommitPart.InDoubt)
        {
            yield return _guess is { } guess
                ? Guess(state, i, guess)
                : Cannot(abortName, state, "It has voted yes: only the decision can free its locks.", GetLane(i));
            yield return AskPeers(state, i);
        }
    }

    private GuardedCommand<CommitState> Guess(CommitState state, int i, CommitPart guess)
    {
        var name = $"{Name(i)} {(guess == CommitPart.Committed ? "commits" : "aborts")} on its own";
        if (HasMessageInFlight(state))
        {
            return Cannot(name, state, "The messages in flight arrive before its timeout.", GetLane(i));
        }

        return CanPeerHelp(state)
            ? Cannot(name, state, "It asks the other participants first.", GetLane(i))
            : Can(name, state with { Parts = state.Parts.With(i, guess) }, GetLane(i), TraceEventKind.Timer);
    }

    private GuardedCommand<CommitState> AskPeers(CommitState state, int i)
    {
        var name = $"{Name(i)} asks the other participants";
        if (!_peersTalk)
        {
            return Cannot(name, state, "With these settings, participants can't contact each other.", GetLane(i));
        }

        var peers = Enumerable.Range(0, _participantCount)
            .Where(other => state.Parts[other] != CommitPart.InDoubt)
            .ToArray();
        if (peers.Length == 0)
        {
            return Cannot(name, state, "All are in doubt, so no participant can help.", GetLane(i));
        }

        // The enum's order prefers a peer that has aborted or committed to one that hasn't voted.
        var peer = peers.MaxBy(other => state.Parts[other]);
        var outcome = state.Parts[peer] == CommitPart.Committed ? CommitPart.Committed : CommitPart.Aborted;
        return Can(name, state with { Parts = state.Parts.With(i, outcome).With(peer, outcome) }, writer =>
        {
            var reaction = state.Parts[peer] == CommitPart.Working
                ? $"{Name(peer)} has not voted, and aborts."
                : $"{Name(peer)} knows the decision.";
            writer.Exchange(GetLane(i), GetLane(peer), $"{Name(i)} asks {Name(peer)}.", reaction);
            writer.SetMessageData(new CommitMessage(CommitMessageKind.Ask));
            writer.Exchange(
                GetLane(peer), GetLane(i), $"{Name(peer)} answers: {Word(outcome)}.",
                $"{Name(i)} has {Word(outcome)} too.");
            writer.SetMessageData(new CommitMessage(CommitMessageKind.Decide, ToDecision(outcome)));
        });
    }
}
