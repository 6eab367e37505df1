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
public sealed class ThreePhaseNode(int participants) : INode<ThreePhaseProcess, ThreePhaseMessage>
{
    private const int Next = 0;
    private const int TimeoutTimer = 1;
    private const int Verdict = 2;
    private const long StepMicroseconds = 10_000;
    private const long TimeoutMicroseconds = 500_000;
    private const long AnswerMicroseconds = 100_000;

    /// <summary>Checks that no participant has committed while another has aborted.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool AllAgree(ReadOnlySpan<ThreePhaseProcess> processes)
    {
        var seen = 0;
        foreach (var process in processes[1..])
        {
            seen |= 1 << (int)process.Phase;
        }

        return !Has(seen, ThreePhase.Committed) || !Has(seen, ThreePhase.Aborted);
    }

    /// <inheritdoc/>
    public ThreePhaseProcess Start(int self, Effects<ThreePhaseMessage> effects)
    {
        Set(self == 0 ? Next : TimeoutTimer, effects);
        return default;
    }

    /// <inheritdoc/>
    public ThreePhaseProcess On(
        int self,
        in ThreePhaseProcess state,
        in Input<ThreePhaseMessage> input,
        Effects<ThreePhaseMessage> effects) => (self, input.Kind) switch
        {
            (0, InputKind.Deliver) => Count(state, input.From, input.Message, effects),
            (0, _) => input.Timer == Next ? SendNext(state, effects) : StopWaiting(state, effects),
            (_, InputKind.Deliver) => OnMessage(state, input.From, input.Message, effects),
            _ => input.Timer == TimeoutTimer ? Ask(self, state, effects) : Decide(state),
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

    private static bool Has(int seen, ThreePhase phase) => (seen >> (int)phase & 1) != 0;

    private static void Set(int timer, Effects<ThreePhaseMessage> effects)
    {
        var time = timer switch
        {
            Next => StepMicroseconds,
            TimeoutTimer => TimeoutMicroseconds,
            _ => AnswerMicroseconds,
        };
        effects.SetTimer(timer, time, time);
    }

    /// <summary>The coordinator sends the message of its phase to one more participant.</summary>
    private ThreePhaseProcess SendNext(ThreePhaseProcess state, Effects<ThreePhaseMessage> effects)
    {
        var phase = state.Phase == ThreePhase.Working ? ThreePhase.Prepared : state.Phase;
        effects.Send(state.Sent + 1, new(ThreePhaseMessageKind.Enter, phase));
        Set(state.Sent + 1 < participants ? Next : TimeoutTimer, effects);
        return state with { Sent = state.Sent + 1 };
    }

    private ThreePhaseProcess Count(
        ThreePhaseProcess state, int from, ThreePhaseMessage message, Effects<ThreePhaseMessage> effects)
    {
        var isAwaited = message.Phase == state.Phase + 1
            || (state.Phase == ThreePhase.PreCommitted && message.Phase == ThreePhase.PreCommitted);
        if (state.Phase == ThreePhase.Working && message.Phase == ThreePhase.Aborted)
        {
            return StopWaiting(state, effects);
        }

        var answers = state.Answers | 1UL << from;
        if (!isAwaited || message.Kind != ThreePhaseMessageKind.Entered)
        {
            return state;
        }

        if (answers == ((1UL << participants) - 1) << 1)
        {
            return Begin(state.Phase == ThreePhase.Working ? ThreePhase.PreCommitted : ThreePhase.Committed, effects);
        }

        return state with { Answers = answers };
    }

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
        Set(Next, effects);
        return new(phase, 0, 0, 0);
    }

    private static ThreePhaseProcess OnMessage(
        ThreePhaseProcess state, int from, ThreePhaseMessage message, Effects<ThreePhaseMessage> effects)
    {
        var isOver = state.Phase >= ThreePhase.Committed;
        switch (message.Kind)
        {
            case ThreePhaseMessageKind.Enter:
                var after = isOver || message.Phase <= state.Phase ? state : state with { Phase = message.Phase };
                effects.Send(from, new(ThreePhaseMessageKind.Entered, after.Phase));
                if (after.Phase < ThreePhase.Committed)
                {
                    Set(TimeoutTimer, effects);
                }

                return after;
            case ThreePhaseMessageKind.Ask:
                effects.Send(from, new(ThreePhaseMessageKind.Tell, state.Phase));
                return state;
            case ThreePhaseMessageKind.Tell:
                return state with { Seen = state.Seen | 1 << (int)message.Phase };
            default:
                return state;
        }
    }

    /// <summary>Handles a participant's timeout: aborts if it hasn't voted, and otherwise polls its peers.</summary>
    private ThreePhaseProcess Ask(int self, ThreePhaseProcess state, Effects<ThreePhaseMessage> effects)
    {
        if (state.Phase is not (ThreePhase.Prepared or ThreePhase.PreCommitted))
        {
            return state.Phase == ThreePhase.Working ? state with { Phase = ThreePhase.Aborted } : state;
        }

        for (var other = 1; other <= participants; other++)
        {
            if (other != self)
            {
                effects.Send(other, new(ThreePhaseMessageKind.Ask, state.Phase));
            }
        }

        Set(Verdict, effects);
        return state with { Seen = 0 };
    }

    private static ThreePhaseProcess Decide(ThreePhaseProcess state)
    {
        var seen = state.Seen | 1 << (int)state.Phase;
        var commits = Has(seen, ThreePhase.Committed)
            || (Has(seen, ThreePhase.PreCommitted) && !Has(seen, ThreePhase.Aborted));
        if (state.Phase >= ThreePhase.Committed)
        {
            return state;
        }

        return state with { Phase = commits ? ThreePhase.Committed : ThreePhase.Aborted };
    }
}
