using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>Two-phase commit: one transaction, in which all participants commit or all abort.</summary>
/// <param name="options">Who takes part, and how those in doubt get out of it.</param>
/// <remarks>
/// P. Bernstein, V. Hadzilacos, N. Goodman, "Concurrency Control and Recovery in Database Systems", 1987, section 7.4,
/// with its cooperative termination. With one coordinator the decision stands when it is in that coordinator's log;
/// with more, when it is in the logs of a majority, agreed on by single-decree Paxos, in which a successor that finds
/// nothing proposes abort: the replicated coordinator of J. Gray and L. Lamport, "Consensus on Transaction Commit",
/// ACM TODS 31(1), 2006, section 3.3. One log is the case without tolerance. No record of a decision means abort, as in
/// presumed abort (C. Mohan, B. Lindsay, R. Obermarck, ACM TODS 11(4), 1986). A coordinator's messages to
/// participants leave in a step each, so that it can crash between any two. Left out: more than one transaction,
/// acknowledgements and the forgetting of logs, read-only votes, and the operator who decides by guess.
/// </remarks>
public sealed class CommitNode(CommitOptions options)
    : INode<CommitProcess, CommitMessage>, INarratedNode<CommitProcess, CommitMessage>
{
    internal const int Next = 0;
    internal const int Patience = 1;
    internal const int Question = 2;

    private readonly CommitCoordinator _coordinator = new(options.Checked());
    private readonly CommitParticipant _participant = new(options);

    /// <summary>Who takes part, and how those in doubt get out of it.</summary>
    public CommitOptions Options { get; } = options;

    /// <inheritdoc/>
    public CommitProcess Start(int self, Effects<CommitMessage> effects) =>
        self < Options.Coordinators ? CommitCoordinator.Start(self, Options, effects) : _participant.Start(effects);

    /// <inheritdoc/>
    public CommitProcess On(
        int self, in CommitProcess state, in Input<CommitMessage> input, Effects<CommitMessage> effects) =>
        (state, input.Kind) switch
        {
            (Coordinator one, InputKind.Deliver) => _coordinator.Get(self, one, input.From, input.Message, effects),
            (Coordinator one, _) => _coordinator.Fire(self, one, input.Timer, effects),
            (Participant one, InputKind.Deliver) => _participant.Get(one, input.From, input.Message, effects),
            _ => _participant.Fire(self, (Participant)state, input.Timer, effects),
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
        Next => "the next step",
        Patience => "the patience timer",
        _ => "the question timer",
    };
}
