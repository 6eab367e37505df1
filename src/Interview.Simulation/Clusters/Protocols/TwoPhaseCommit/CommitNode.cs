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
/// acknowledgments and log truncation, and read-only votes.
/// </remarks>
internal sealed class CommitNode(CommitOptions options)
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
            (Coordinator node, InputKind.Deliver) =>
                _coordinator.OnMessage(self, node, input.From, input.Message, effects),
            (Coordinator node, _) => _coordinator.OnTimer(self, node, input.Timer, effects),
            (Participant node, InputKind.Deliver) =>
                _participant.OnMessage(self, node, input.From, input.Message, effects),
            (Participant node, _) => _participant.OnTimer(self, node, input.Timer, effects),
        };

    /// <inheritdoc/>
    public CommitProcess Restart(int self, in CommitProcess crashed, Effects<CommitMessage> effects)
    {
        if (crashed is Coordinator node)
        {
            var recovered = new Coordinator(node.Promised, node.LoggedIn, node.Logged);
            return _coordinator.TakeOver(self, recovered, effects);
        }

        return _participant.Restart((Participant)crashed, effects);
    }

    /// <inheritdoc/>
    public void AddTo(in CommitProcess state, Fingerprint digest)
    {
        if (state is Coordinator node)
        {
            digest.Add(node.Promised).Add(node.LoggedIn).Add((int)node.Logged).Add(node.Ballot).Add(node.Asked)
                .Add((long)node.Votes).Add((int)node.Proposal).Add((long)node.Answers).Add(node.FoundIn)
                .Add((int)node.Found).Add((int)node.Outcome).Add(node.IsAsked ? 1 : 0).Add(node.Told);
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
    public Lane Lane(int self) => CommitText.Lane(self, Options);

    /// <inheritdoc/>
    public string Describe(in CommitMessage message) => CommitText.DescribeMessage(message);

    /// <inheritdoc/>
    public void Describe(int self, in CommitProcess state, ICollection<StateChange> into) =>
        CommitText.DescribeState(state, Options, into);

    /// <inheritdoc/>
    public string DescribeFiring(int timer, string process) => timer switch
    {
        StepTimer => $"{process} takes its next step",
        TimeoutTimer => $"{process} times out",
        _ => $"the question timer of {process} fires",
    };
}
