using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>
/// Three-phase commit: a round between the votes and the decision lets the participants decide without the coordinator.
/// </summary>
/// <param name="participants">The number of participants, excluding coordinators; from 1 to 31.</param>
/// <remarks>
/// D. Skeen, "Nonblocking Commit Protocols", SIGMOD 1981; Bernstein, Hadzilacos and Goodman 1987, section 7.5. It is
/// safe only if delays are bounded and silence means a crash: the two sides of a partition can decide differently.
/// Participants that lose the coordinator poll each other once, which suffices if only the coordinator can crash. Not
/// modeled: recovery, and the coordinator election needed for more crashes.
/// </remarks>
internal sealed class ThreePhaseNode(int participants) : INode<ThreePhaseProcess, ThreePhaseMessage>
{
    private const int CoordinatorIndex = 0;
    private const int StepTimer = 0;
    private const int TimeoutTimer = 1;
    private const int DecisionTimer = 2;
    private const long StepMicroseconds = 10_000;
    private const long TimeoutMicroseconds = 500_000;
    private const long AnswerMicroseconds = 100_000;

    /// <summary>The participant that votes no, counted from 1, or 0 if all vote yes.</summary>
    internal int NoVoter { get; init; }

    /// <summary>Checks that no participant has committed while another has aborted.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool AllAgree(ReadOnlySpan<ThreePhaseProcess> processes)
    {
        var seen = 0;
        foreach (var participant in processes[1..])
        {
            seen |= Bit(participant.Phase);
        }

        return !Has(seen, ThreePhase.Committed) || !Has(seen, ThreePhase.Aborted);
    }

    /// <inheritdoc/>
    public ThreePhaseProcess Start(int self, Effects<ThreePhaseMessage> effects)
    {
        StartTimer(self == CoordinatorIndex ? StepTimer : TimeoutTimer, effects);
        return default;
    }

    /// <inheritdoc/>
    public ThreePhaseProcess On(
        int self,
        in ThreePhaseProcess state,
        in Input<ThreePhaseMessage> input,
        Effects<ThreePhaseMessage> effects) => (self, input.Kind) switch
        {
            (CoordinatorIndex, InputKind.Deliver) => CountReply(state, input.From, input.Message, effects),
            (CoordinatorIndex, _) when input.Timer == StepTimer => SendNext(state, effects),
            (CoordinatorIndex, _) => StopWaiting(state, effects),
            (_, InputKind.Deliver) when self == NoVoter && input.Message.Kind == ThreePhaseMessageKind.Enter =>
                OnEnter(state, input.From, ThreePhase.Aborted, effects),
            (_, InputKind.Deliver) => OnMessage(state, input.From, input.Message, effects),
            (_, InputKind.Timer) when input.Timer == TimeoutTimer => Ask(self, state, effects),
            _ => Decide(state),
        };

    /// <inheritdoc/>
    public ThreePhaseProcess Restart(
        int self, in ThreePhaseProcess crashed, Effects<ThreePhaseMessage> effects) => crashed;

    /// <inheritdoc/>
    public void AddTo(in ThreePhaseProcess state, Fingerprint digest) =>
        digest.Add((int)state.Phase).Add(state.Sent).Add((long)state.Answers).Add(state.Seen);

    /// <inheritdoc/>
    public void AddTo(in ThreePhaseMessage message, Fingerprint digest) =>
        digest.Add((int)message.Kind).Add((int)message.Phase);

    private static int Bit(ThreePhase phase) => 1 << (int)phase;

    private static bool Has(int seen, ThreePhase phase) => (seen & Bit(phase)) != 0;

    private static bool IsDecided(ThreePhase phase) => phase is ThreePhase.Committed or ThreePhase.Aborted;

    private static void StartTimer(int timer, Effects<ThreePhaseMessage> effects)
    {
        var time = timer switch
        {
            StepTimer => StepMicroseconds,
            TimeoutTimer => TimeoutMicroseconds,
            _ => AnswerMicroseconds,
        };
        effects.SetTimer(timer, time, time);
    }

    /// <summary>Asks the next participant to prepare or, after the vote, to enter the coordinator's phase.</summary>
    private ThreePhaseProcess SendNext(ThreePhaseProcess state, Effects<ThreePhaseMessage> effects)
    {
        var phase = state.Phase == ThreePhase.Working ? ThreePhase.Prepared : state.Phase;
        effects.Send(state.Sent + 1, new(ThreePhaseMessageKind.Enter, phase));
        var hasMoreToSend = state.Sent + 1 < participants;
        StartTimer(hasMoreToSend ? StepTimer : TimeoutTimer, effects);
        return state with { Sent = state.Sent + 1 };
    }

    private ThreePhaseProcess CountReply(
        ThreePhaseProcess state, int from, ThreePhaseMessage message, Effects<ThreePhaseMessage> effects)
    {
        if (state.Phase == ThreePhase.Working && message.Phase == ThreePhase.Aborted)
        {
            return StopWaiting(state, effects);
        }

        if (message.Kind != ThreePhaseMessageKind.Entered || !IsAwaited(state.Phase, message.Phase))
        {
            return state;
        }

        // Bit 0 belongs to the coordinator, so the participants' bits start at 1.
        var allParticipants = ((1UL << participants) - 1) << 1;
        var answers = state.Answers | (1UL << from);
        if (answers != allParticipants)
        {
            return state with { Answers = answers };
        }

        var nextPhase = state.Phase == ThreePhase.Working ? ThreePhase.PreCommitted : ThreePhase.Committed;
        return Begin(nextPhase, effects);
    }

    private static bool IsAwaited(ThreePhase coordinator, ThreePhase reported) => (coordinator, reported) switch
    {
        (ThreePhase.Working, ThreePhase.Prepared) => true,
        (ThreePhase.Prepared, ThreePhase.PreCommitted) => true,
        (ThreePhase.PreCommitted, ThreePhase.PreCommitted or ThreePhase.Committed) => true,
        _ => false,
    };

    /// <summary>Stops waiting for replies: aborts if votes are missing, and commits otherwise.</summary>
    private static ThreePhaseProcess StopWaiting(ThreePhaseProcess state, Effects<ThreePhaseMessage> effects) =>
        state.Phase switch
        {
            ThreePhase.Working => Begin(ThreePhase.Aborted, effects),
            ThreePhase.PreCommitted => Begin(ThreePhase.Committed, effects),
            _ => state,
        };

    private static ThreePhaseProcess Begin(ThreePhase phase, Effects<ThreePhaseMessage> effects)
    {
        effects.CancelTimer(TimeoutTimer);
        StartTimer(StepTimer, effects);
        return new(phase, Sent: 0, Answers: 0, Seen: 0);
    }

    private static ThreePhaseProcess OnMessage(
        ThreePhaseProcess state, int from, ThreePhaseMessage message, Effects<ThreePhaseMessage> effects)
    {
        switch (message.Kind)
        {
            case ThreePhaseMessageKind.Enter:
                return OnEnter(state, from, message.Phase, effects);
            case ThreePhaseMessageKind.Ask:
                effects.Send(from, new(ThreePhaseMessageKind.Tell, state.Phase));
                return state;
            case ThreePhaseMessageKind.Tell:
                return state with { Seen = state.Seen | Bit(message.Phase) };
            default:
                return state;
        }
    }

    private static ThreePhaseProcess OnEnter(
        ThreePhaseProcess state, int from, ThreePhase phase, Effects<ThreePhaseMessage> effects)
    {
        // The phases are declared in protocol order, and a participant never goes back.
        var isLaterPhase = phase > state.Phase;
        if (isLaterPhase && !IsDecided(state.Phase))
        {
            state = state with { Phase = phase };
        }

        effects.Send(from, new(ThreePhaseMessageKind.Entered, state.Phase));
        if (!IsDecided(state.Phase))
        {
            StartTimer(TimeoutTimer, effects);
        }

        return state;
    }

    /// <summary>Handles a participant's timeout: aborts if it hasn't voted, and otherwise polls its peers.</summary>
    private ThreePhaseProcess Ask(int self, ThreePhaseProcess state, Effects<ThreePhaseMessage> effects)
    {
        if (IsDecided(state.Phase))
        {
            return state;
        }

        if (state.Phase == ThreePhase.Working)
        {
            return state with { Phase = ThreePhase.Aborted };
        }

        for (var other = 1; other <= participants; other++)
        {
            if (other != self)
            {
                effects.Send(other, new(ThreePhaseMessageKind.Ask, state.Phase));
            }
        }

        StartTimer(DecisionTimer, effects);
        return state with { Seen = 0 };
    }

    private static ThreePhaseProcess Decide(ThreePhaseProcess state)
    {
        if (IsDecided(state.Phase))
        {
            return state;
        }

        var seen = state.Seen | Bit(state.Phase);
        var commits = Has(seen, ThreePhase.Committed)
            || (Has(seen, ThreePhase.PreCommitted) && !Has(seen, ThreePhase.Aborted));
        return state with { Phase = commits ? ThreePhase.Committed : ThreePhase.Aborted };
    }
}
