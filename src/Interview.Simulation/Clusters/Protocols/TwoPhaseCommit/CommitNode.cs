using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>Two-phase commit: one transaction, in which all participants commit or all abort.</summary>
/// <param name="options">The process counts, timeouts, and termination protocol for two-phase commit.</param>
/// <remarks>
/// P. Bernstein, V. Hadzilacos, N. Goodman, "Concurrency Control and Recovery in Database Systems", 1987, section 7.4,
/// including cooperative termination. With one coordinator, the decision is final once logged, and no failure is
/// tolerated. With more, it is final once a majority logs it through single-decree Paxos, and a successor that finds no
/// decision proposes abort (J. Gray and L. Lamport, "Consensus on Transaction Commit", ACM TODS 31(1), 2006, section
/// 3.3). No record means abort, as in presumed abort (C. Mohan, B. Lindsay, R. Obermarck, ACM TODS 11(4), 1986). A
/// coordinator messages one participant per step, so it can crash between any two. Not modeled: multiple transactions,
/// acknowledgments and log truncation, read-only votes, and heuristic decisions.
/// </remarks>
public sealed class CommitNode(CommitOptions options)
    : INode<CommitProcess, CommitMessage>, INarratedNode<CommitProcess, CommitMessage>
{
    internal const int StepTimer = 0;
    internal const int TimeoutTimer = 1;
    internal const int QueryTimer = 2;

    private readonly CommitCoordinator _coordinator = new(options.Validate());
    private readonly CommitParticipant _participant = new(options);

    /// <summary>The process counts, timeouts, and termination protocol for two-phase commit.</summary>
    public CommitOptions Options { get; } = options;

    /// <inheritdoc/>
    public CommitProcess Start(int self, Effects<CommitMessage> effects) =>
        self < Options.Coordinators ? CommitCoordinator.Start(self, Options, effects) : _participant.Start(effects);

    /// <inheritdoc/>
    public CommitProcess On(
        int self, in CommitProcess state, in Input<CommitMessage> input, Effects<CommitMessage> effects) =>
        (state, input.Kind) switch
        {
            (Coordinator one, InputKind.Deliver) =>
                _coordinator.OnMessage(self, one, input.From, input.Message, effects),
            (Coordinator one, _) => _coordinator.OnTimer(self, one, input.Timer, effects),
            (Participant one, InputKind.Deliver) => _participant.OnMessage(one, input.From, input.Message, effects),
            _ => _participant.OnTimer(self, (Participant)state, input.Timer, effects),
        };

    /// <inheritdoc/>
    public CommitProcess Restart(int self, in CommitProcess crashed, Effects<CommitMessage> effects) =>
        crashed is Coordinator one
            ? _coordinator.TakeOver(self, new Coordinator(one.Promised, one.LoggedIn, one.Logged), effects)
            : _participant.Restart((Participant)crashed, effects);

    /// <inheritdoc/>
    public void AddTo(in CommitProcess state, Fingerprint digest)
    {
        if (state is Coordinator one)
        {
            digest.Add(one.Promised).Add(one.LoggedIn).Add((int)one.Logged).Add(one.Ballot).Add(one.Asked)
                .Add((long)one.Votes).Add((int)one.Proposal).Add((long)one.Answers).Add(one.FoundIn)
                .Add((int)one.Found).Add((int)one.Outcome).Add(one.IsAsked ? 1 : 0).Add(one.Told);
        }
        else
        {
            digest.Add((int)((Participant)state).Phase);
        }
    }

    /// <inheritdoc/>
    public void AddTo(in CommitMessage message, Fingerprint digest) =>
        digest.Add((int)message.Kind).Add((int)message.Decision).Add(message.Ballot).Add(message.LoggedIn);

    /// <inheritdoc/>
    public Lane Lane(int self) => CommitWords.Lane(self, Options);

    /// <inheritdoc/>
    public string Describe(in CommitMessage message) => CommitWords.DescribeMessage(message);

    /// <inheritdoc/>
    public void Describe(int self, in CommitProcess state, ICollection<StateChange> into) =>
        CommitWords.DescribeState(state, Options, into);

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => timer switch
    {
        StepTimer => "the next step",
        TimeoutTimer => "the patience timer",
        _ => "the question timer",
    };
}
