using System.Numerics;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>Coordinator logic: collects votes, logs the decision on a majority, and announces it.</summary>
internal sealed class CommitCoordinator(CommitOptions options)
{
    /// <summary>The first coordinator's initial ballot, which is the only one that collects votes.</summary>
    private const int VotingBallot = 0;

    private const int NoBallot = -1;

    public static Coordinator Start(int self, CommitOptions options, Effects<CommitMessage> effects)
    {
        var state = new Coordinator(Promised: 0, LoggedIn: NoBallot, CommitDecision.None);
        if (self > 0)
        {
            return state;
        }

        effects.SetTimer(CommitNode.StepTimer, options.StepMicroseconds, options.StepMicroseconds);
        return state with { Ballot = VotingBallot };
    }

    public Coordinator OnTimer(int self, Coordinator state, int timer, Effects<CommitMessage> effects)
    {
        if (timer == CommitNode.TimeoutTimer)
        {
            return state switch
            {
                { Outcome: not CommitDecision.None } => state,
                _ when IsCollectingVotes(state) => Propose(self, state, CommitDecision.Abort, effects),
                _ => TakeOver(self, state, effects),
            };
        }

        return state switch
        {
            { Outcome: not CommitDecision.None } => NotifyNext(state, effects),
            { Ballot: VotingBallot } when state.Asked < options.Participants => Ask(self, state, effects),

            // After the last Prepare, the step timer is set again only when every participant has voted yes.
            _ when IsCollectingVotes(state) => Propose(self, state, CommitDecision.Commit, effects),
            _ => state,
        };
    }

    public Coordinator OnMessage(
        int self, Coordinator state, int from, in CommitMessage message, Effects<CommitMessage> effects) =>
        message.Kind switch
        {
            CommitMessageKind.Yes => CountVote(state, from, effects),
            CommitMessageKind.No when IsCollectingVotes(state) => Propose(self, state, CommitDecision.Abort, effects),
            CommitMessageKind.Ask => Answer(self, state, from, effects),
            CommitMessageKind.Join => Join(state, from, message.Ballot, effects),
            CommitMessageKind.Joined => OnJoined(self, state, from, message, effects),
            CommitMessageKind.Decide when state.Outcome == CommitDecision.None =>
                Learn(state, message.Decision, effects),
            CommitMessageKind.Log => Log(state, from, message, effects),
            CommitMessageKind.HasLogged when IsAwaited(state, message) =>
                DecideIfLogged(self, state with { Answers = state.Answers | (1UL << from) }, effects),
            _ => state,
        };

    /// <summary>Starts a higher ballot that proposes the logged decision, or abort if there is none.</summary>
    public Coordinator TakeOver(int self, Coordinator state, Effects<CommitMessage> effects)
    {
        // A ballot modulo the number of coordinators is its leader's index, so no two coordinators share a ballot.
        var ballot = Math.Max(state.Promised, state.Ballot) + 1;
        while (ballot % options.Coordinators != self)
        {
            ballot++;
        }

        effects.Note($"{CommitText.Lane(self, options).Id} takes over in ballot {ballot}.");
        Broadcast(self, new(CommitMessageKind.Join, CommitDecision.None, ballot), effects);
        SetTimeout(self, effects);
        var leader = state with
        {
            Ballot = ballot,
            Promised = ballot,
            Proposal = CommitDecision.None,
            Answers = 1UL << self,
            FoundIn = state.LoggedIn,
            Found = state.Logged,
        };
        return ProposeIfJoined(self, leader, effects);
    }

    /// <summary>Asks the next participant for its vote.</summary>
    private Coordinator Ask(int self, Coordinator state, Effects<CommitMessage> effects)
    {
        effects.Send(options.Coordinators + state.Asked, new(CommitMessageKind.Prepare));
        var after = state with { Asked = state.Asked + 1 };
        if (after.Asked < options.Participants)
        {
            SetStepTimer(effects);
        }
        else
        {
            SetTimeout(self, effects);
        }

        return after;
    }

    private Coordinator CountVote(Coordinator state, int from, Effects<CommitMessage> effects)
    {
        if (!IsCollectingVotes(state))
        {
            return state;
        }

        var participant = from - options.Coordinators;
        var after = state with { Votes = state.Votes | (1UL << participant) };
        if (after.Votes == options.AllVotes)
        {
            effects.CancelTimer(CommitNode.TimeoutTimer);
            SetStepTimer(effects);
        }

        return after;
    }

    private Coordinator Propose(int self, Coordinator state, CommitDecision decision, Effects<CommitMessage> effects)
    {
        if (state.Promised > state.Ballot)
        {
            // This coordinator has joined another's higher ballot, so it gives up its own.
            return state with { Ballot = NoBallot, IsAsked = false };
        }

        effects.CancelTimer(CommitNode.StepTimer);
        effects.Note($"{CommitText.Lane(self, options).Id} logs \"{CommitText.Format(decision)}\".");
        Broadcast(self, new(CommitMessageKind.Log, decision, state.Ballot), effects);
        SetTimeout(self, effects);
        var logged = state with
        {
            Proposal = decision,
            LoggedIn = state.Ballot,
            Logged = decision,
            Answers = 1UL << self,
        };
        return DecideIfLogged(self, logged, effects);
    }

    private Coordinator DecideIfLogged(int self, Coordinator state, Effects<CommitMessage> effects)
    {
        if (BitOperations.PopCount(state.Answers) < options.Majority)
        {
            return state;
        }

        effects.CancelTimer(CommitNode.TimeoutTimer);
        SetStepTimer(effects);
        Broadcast(self, new(CommitMessageKind.Decide, state.Proposal), effects);
        return state with { Outcome = state.Proposal, Told = 0 };
    }

    /// <summary>Records a decision from another coordinator, which notifies the participants itself.</summary>
    private Coordinator Learn(Coordinator state, CommitDecision decision, Effects<CommitMessage> effects)
    {
        effects.CancelTimer(CommitNode.TimeoutTimer);
        effects.CancelTimer(CommitNode.StepTimer);
        return state with { Outcome = decision, Told = options.Participants };
    }

    private Coordinator NotifyNext(Coordinator state, Effects<CommitMessage> effects)
    {
        if (state.Told == options.Participants)
        {
            return state;
        }

        effects.Send(options.Coordinators + state.Told, new(CommitMessageKind.Decide, state.Outcome));
        if (state.Told + 1 < options.Participants)
        {
            SetStepTimer(effects);
        }

        return state with { Told = state.Told + 1 };
    }

    private Coordinator Answer(int self, Coordinator state, int from, Effects<CommitMessage> effects)
    {
        if (state.Outcome != CommitDecision.None)
        {
            effects.Send(from, new(CommitMessageKind.Decide, state.Outcome));
        }
        else if (state is { Ballot: < 0, IsAsked: false })
        {
            SetTimeout(self, effects);
            return state with { IsAsked = true };
        }

        return state;
    }

    private static Coordinator Join(Coordinator state, int from, int ballot, Effects<CommitMessage> effects)
    {
        if (ballot <= state.Promised)
        {
            return state;
        }

        if (state.Outcome != CommitDecision.None)
        {
            effects.Send(from, new(CommitMessageKind.Decide, state.Outcome));
            return state;
        }

        effects.Send(from, new(CommitMessageKind.Joined, state.Logged, ballot, state.LoggedIn));
        return state with { Promised = ballot };
    }

    private Coordinator OnJoined(
        int self, Coordinator state, int from, in CommitMessage message, Effects<CommitMessage> effects)
    {
        if (message.Ballot != state.Ballot || state.Proposal != CommitDecision.None)
        {
            return state;
        }

        var after = state with { Answers = state.Answers | (1UL << from) };
        if (message.LoggedIn > state.FoundIn)
        {
            after = after with { FoundIn = message.LoggedIn, Found = message.Decision };
        }

        return ProposeIfJoined(self, after, effects);
    }

    private Coordinator ProposeIfJoined(int self, Coordinator state, Effects<CommitMessage> effects)
    {
        if (BitOperations.PopCount(state.Answers) < options.Majority)
        {
            return state;
        }

        var decision = state.FoundIn < 0 ? CommitDecision.Abort : state.Found;
        return Propose(self, state, decision, effects);
    }

    private static Coordinator Log(
        Coordinator state, int from, in CommitMessage message, Effects<CommitMessage> effects)
    {
        if (message.Ballot < state.Promised)
        {
            return state;
        }

        effects.Send(from, new(CommitMessageKind.HasLogged, CommitDecision.None, message.Ballot));
        return state with { Promised = message.Ballot, LoggedIn = message.Ballot, Logged = message.Decision };
    }

    private static bool IsCollectingVotes(Coordinator state) =>
        state is { Ballot: VotingBallot, Proposal: CommitDecision.None };

    private static bool IsAwaited(Coordinator state, in CommitMessage message) =>
        message.Ballot == state.Ballot
        && state is { Proposal: not CommitDecision.None, Outcome: CommitDecision.None };

    private void Broadcast(int self, CommitMessage message, Effects<CommitMessage> effects)
    {
        for (var other = 0; other < options.Coordinators; other++)
        {
            if (other != self)
            {
                effects.Send(other, message);
            }
        }
    }

    private void SetStepTimer(Effects<CommitMessage> effects) =>
        effects.SetTimer(CommitNode.StepTimer, options.StepMicroseconds, options.StepMicroseconds);

    /// <summary>Each coordinator waits longer than the one before it, so that they do not race.</summary>
    private void SetTimeout(int self, Effects<CommitMessage> effects)
    {
        var timeout = options.PatienceMicroseconds * (self + 1);
        effects.SetTimer(CommitNode.TimeoutTimer, timeout, timeout);
    }
}
