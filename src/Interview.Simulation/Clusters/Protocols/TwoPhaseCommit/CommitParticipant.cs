namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>A participant's message and timer handlers.</summary>
internal sealed class CommitParticipant(CommitOptions options)
{
    public Participant Start(Effects<CommitMessage> effects)
    {
        effects.SetTimer(CommitNode.TimeoutTimer, options.PatienceMicroseconds, options.PatienceMicroseconds);
        return new(ParticipantPhase.Working);
    }

    /// <summary>Recovers from a crash: aborts if the participant hadn't voted, but honors a yes vote.</summary>
    public Participant Restart(Participant crashed, Effects<CommitMessage> effects)
    {
        if (crashed.IsInDoubt)
        {
            SetQueryTimer(effects);
        }

        return crashed.Phase == ParticipantPhase.Working ? new(ParticipantPhase.Aborted) : crashed;
    }

    public Participant OnMessage(
        int self, Participant state, int from, in CommitMessage message, Effects<CommitMessage> effects) =>
        message.Kind switch
        {
            CommitMessageKind.Prepare when VotesNo(self) =>
                Vote(Learn(state, CommitDecision.Abort, effects), from, effects),
            CommitMessageKind.Prepare => Vote(state, from, effects),
            CommitMessageKind.Decide => Learn(state, message.Decision, effects),
            CommitMessageKind.Ask => Answer(state, from, effects),
            _ => state,
        };

    public Participant OnTimer(int self, Participant state, int timer, Effects<CommitMessage> effects)
    {
        if (timer == CommitNode.TimeoutTimer)
        {
            return state.Phase == ParticipantPhase.Working ? new(ParticipantPhase.Aborted) : Guess(state, effects);
        }

        if (options.Guess == CommitDecision.None)
        {
            Ask(self, first: 0, options.PeersTalk ? options.Processes : options.Coordinators, effects);
            SetQueryTimer(effects);
            return state;
        }

        if (!options.PeersTalk)
        {
            return Guess(state, effects);
        }

        // It has given up on the coordinators, but its peers get one chance to answer.
        Ask(self, first: options.Coordinators, options.Processes, effects);
        effects.SetTimer(CommitNode.TimeoutTimer, options.PatienceMicroseconds, options.PatienceMicroseconds);
        return state;
    }

    private static void Ask(int self, int first, int end, Effects<CommitMessage> effects)
    {
        for (var other = first; other < end; other++)
        {
            if (other != self)
            {
                effects.Send(other, new(CommitMessageKind.Ask));
            }
        }
    }

    private Participant Guess(Participant state, Effects<CommitMessage> effects) =>
        options.Guess == CommitDecision.None ? state : Learn(state, options.Guess, effects);

    private bool VotesNo(int self) => self - options.Coordinators + 1 == options.NoVoter;

    private Participant Vote(Participant state, int from, Effects<CommitMessage> effects)
    {
        if (state.Phase == ParticipantPhase.Working)
        {
            effects.CancelTimer(CommitNode.TimeoutTimer);
            SetQueryTimer(effects);
            effects.Send(from, new(CommitMessageKind.Yes));
            return new(ParticipantPhase.Prepared);
        }

        if (state.Phase == ParticipantPhase.Aborted)
        {
            effects.Send(from, new(CommitMessageKind.No));
        }

        return state;
    }

    private static Participant Learn(Participant state, CommitDecision decision, Effects<CommitMessage> effects)
    {
        if (!state.HoldsLocks)
        {
            return state;
        }

        effects.CancelTimer(CommitNode.TimeoutTimer);
        effects.CancelTimer(CommitNode.QueryTimer);
        return new(decision == CommitDecision.Commit ? ParticipantPhase.Committed : ParticipantPhase.Aborted);
    }

    /// <summary>
    /// Answers a peer's query: aborts if it hasn't voted, and shares the decision unless it is in doubt.
    /// </summary>
    private Participant Answer(Participant state, int from, Effects<CommitMessage> effects)
    {
        var after = state;
        if (state.Phase == ParticipantPhase.Working)
        {
            after = Learn(state, CommitDecision.Abort, effects);
        }

        if (!after.IsInDoubt)
        {
            var decision = after.Phase == ParticipantPhase.Committed ? CommitDecision.Commit : CommitDecision.Abort;
            effects.Send(from, new(CommitMessageKind.Decide, decision));
        }
        else if (options.SaysInDoubt)
        {
            effects.Send(from, new(CommitMessageKind.InDoubt));
        }

        return after;
    }

    private void SetQueryTimer(Effects<CommitMessage> effects) =>
        effects.SetTimer(CommitNode.QueryTimer, options.AskMicroseconds, options.AskMicroseconds);
}
