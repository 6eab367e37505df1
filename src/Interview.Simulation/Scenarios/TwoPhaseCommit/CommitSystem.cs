using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>The <c>two-phase-commit</c> state machine: messages are delivered in any order.</summary>
/// <remarks>
/// The coordinator may crash once, at the configured point. On recovery, it aborts if its log has no decision. If it's
/// replicated, another coordinator takes over with the same log.
/// </remarks>
internal sealed partial class CommitSystem : GuardedSystem<CommitState>
{
    private const int Coordinator = 0;

    private readonly int _participantCount;
    private readonly string _crashPoint;
    private readonly bool _peersTalk;
    private readonly bool _isReplicated;

    /// <summary>The state that a participant in doubt moves to after a timeout, or null if it waits.</summary>
    private readonly CommitPart? _guess;

    /// <summary>The bit of the participant that votes no, or 0 if all vote yes.</summary>
    private readonly int _noVoterMask;

    public CommitSystem(Settings settings)
        : base(
            [
                new Lane("C", "coordinator"),
                .. Enumerable.Range(1, settings.Whole(TwoPhaseCommitScenario.Participants))
                    .Select(i => new Lane($"P{i}", "participant")),
            ])
    {
        _participantCount = Lanes.Length - 1;
        _crashPoint = settings.Text(TwoPhaseCommitScenario.Crash);
        _peersTalk = settings.IsOn(TwoPhaseCommitScenario.Peers);
        _isReplicated = settings.IsOn(TwoPhaseCommitScenario.Replicated);
        _guess = settings.Text(TwoPhaseCommitScenario.OnTimeout) switch
        {
            "abort" => CommitPart.Aborted,
            "commit" => CommitPart.Committed,
            _ => null,
        };
        var noVoter = settings.Whole(TwoPhaseCommitScenario.NoVoter);
        _noVoterMask = noVoter == 0 ? 0 : GetBit(noVoter - 1);
        Initial = new(
            Sequence.Repeat(_participantCount, CommitPart.Working), Sequence.Repeat(_participantCount, CommitMail.None),
            Votes: 0, Told: 0, Decision: CommitPart.Working, IsDown: false, HasCrashed: false);
    }

    public override CommitState Initial { get; }

    public override ImmutableArray<StateInvariant<CommitState>> Promises =>
    [
        new(
            "atomic",
            state => !HasMixedOutcome(state),
            _ => "The transaction is committed in one place and aborted in another."),
        new(
            "nobody-waits",
            state => !IsStuck(state),
            state => $"Until the coordinator is back, {string.Join(" and ", InDoubt(state))} can neither commit nor "
                + "abort, and the locks stay held."),
    ];

    private int AllParticipantsMask => (1 << _participantCount) - 1;

    public override IEnumerable<StateChange> Shown(CommitState state, int lane)
    {
        if (lane == Coordinator)
        {
            return
            [
                new("state", state.IsDown ? "down" : "up"), new("log", Word(state.Decision)),
                new("votes", $"{BitOperations.PopCount((uint)state.Votes)}"),
            ];
        }

        var part = state.Parts[lane - 1];
        return [new("state", Word(part)), new("locks", IsDecided(part) ? "free" : "held")];
    }

    public override IEnumerable<GuardedCommand<CommitState>> Commands(CommitState state) =>
    [
        .. Enumerable.Range(0, _participantCount).SelectMany(i => GetParticipantCommands(state, i)),
        .. Decide(state),
        state.IsDown ? Recover(state) : Crash(state),
    ];

    private static bool IsDecided(CommitPart part) => part is CommitPart.Committed or CommitPart.Aborted;

    private static bool HasMixedOutcome(CommitState state)
    {
        var outcomes = state.Parts.Add(state.Decision);
        return outcomes.IndexOf(CommitPart.Committed) >= 0 && outcomes.IndexOf(CommitPart.Aborted) >= 0;
    }

    private static int GetBit(int participant) => 1 << participant;

    private static int GetLane(int participant) => participant + 1;

    private static string Word(CommitPart part) => part switch
    {
        CommitPart.Working => "undecided",
        CommitPart.InDoubt => "in doubt",
        CommitPart.Committed => "committed",
        _ => "aborted",
    };

    private static string Name(int participant) => $"P{participant + 1}";

    private static IEnumerable<string> InDoubt(CommitState state) =>
        state.Parts.Index().Where(item => item.Item == CommitPart.InDoubt).Select(item => Name(item.Index));

    /// <summary>Determines whether a participant is blocked until the coordinator recovers.</summary>
    private bool IsStuck(CommitState state)
    {
        var hasCoordinator = !state.IsDown || _isReplicated;
        if (hasCoordinator || _guess is not null || state.Parts.IndexOf(CommitPart.InDoubt) < 0)
        {
            return false;
        }

        return !HasMessageInFlight(state) && !CanPeerHelp(state);
    }

    private static bool HasMessageInFlight(CommitState state) =>
        state.Mail.Any(mail => mail is not (CommitMail.None or CommitMail.Answered));

    private bool CanPeerHelp(CommitState state) => _peersTalk && state.Parts.Any(part => part != CommitPart.InDoubt);
}
