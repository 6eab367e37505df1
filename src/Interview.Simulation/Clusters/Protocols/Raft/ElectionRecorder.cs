namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Steers a Raft cluster through an election, and records the steps.</summary>
internal sealed class ElectionRecorder(ClusterRun<RaftProcess, RaftMessage> run)
{
    private readonly List<ElectionStep> _steps = [];

    public IReadOnlyList<ElectionStep> Steps => _steps;

    /// <summary>Takes an action if the cluster allows it.</summary>
    public void Take(ClusterAction action)
    {
        if (run.TryTake(action))
        {
            _steps.Add(new ElectionStep(action, Message: null, run.State));
        }
    }

    /// <summary>Delivers a candidate's request and the voter's reply, if they're in flight.</summary>
    public void AskForVote(int candidate, int voter)
    {
        Deliver(candidate, voter);
        Deliver(voter, candidate);
    }

    public Envelope<RaftMessage>? FindMessage(int from, int to) => run.State.InFlight
        .Where(envelope => envelope.From == from && envelope.To == to)
        .Where(envelope => envelope.Message is VoteRequest or VoteReply)
        .Cast<Envelope<RaftMessage>?>()
        .FirstOrDefault();

    /// <summary>Tries to deliver a vote message, and records the step even if it's blocked or has no effect.</summary>
    private void Deliver(int from, int to)
    {
        if (FindMessage(from, to) is { } envelope)
        {
            var action = new ClusterAction(ClusterActionKind.Deliver, to, from, envelope.Digest);
            run.TryTake(action);
            _steps.Add(new ElectionStep(action, envelope.Message, run.State));
        }
    }
}
