namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>The process counts, timeouts, and termination protocol for two-phase commit.</summary>
/// <param name="Participants">The number of participants, excluding coordinators; from 1 to 31.</param>
/// <remarks>Coordinators are indexed before participants.</remarks>
internal sealed record CommitOptions(int Participants)
{
    /// <summary>
    /// The number of coordinator replicas, from 1 to 31. One gives classic 2PC; with 2F+1, the decision survives F
    /// crashes.
    /// </summary>
    public int Coordinators { get; init; } = 1;

    /// <summary>Whether participants in doubt also ask each other (cooperative termination).</summary>
    public bool PeersTalk { get; init; }

    /// <summary>How long one step of a coordinator takes, in microseconds; at least 0.</summary>
    public long StepMicroseconds { get; init; } = 10_000;

    /// <summary>
    /// The timeout in microseconds for a participant awaiting Prepare and the first coordinator awaiting votes; at
    /// least 0. The nth coordinator waits n times as long before taking over.
    /// </summary>
    public long PatienceMicroseconds { get; init; } = 500_000;

    /// <summary>
    /// The interval at which an in-doubt participant asks for the decision, in microseconds; at least 0.
    /// </summary>
    public long AskMicroseconds { get; init; } = 1_000_000;

    /// <summary>The total number of processes.</summary>
    public int Processes => Coordinators + Participants;

    /// <summary>
    /// Whether an in-doubt participant replies to queries. The reply has no effect, so untimed searches omit it.
    /// </summary>
    internal bool SaysInDoubt { get; init; }

    /// <summary>The participant that votes no, counted from 1, or 0 if all vote yes.</summary>
    internal int NoVoter { get; init; }

    /// <summary>
    /// What a participant in doubt decides on its own after a timeout (a heuristic decision), or none if it waits.
    /// </summary>
    internal CommitDecision Guess { get; init; }

    internal int Majority => (Coordinators / 2) + 1;

    internal ulong AllVotes => (1UL << Participants) - 1;

    internal CommitOptions Validate()
    {
        Cluster.CheckRange(Participants, 1, 31, nameof(Participants));
        Cluster.CheckRange(Coordinators, 1, 31, nameof(Coordinators));
        Cluster.CheckRange(StepMicroseconds, 0, int.MaxValue, nameof(StepMicroseconds));
        Cluster.CheckRange(PatienceMicroseconds, 0, int.MaxValue, nameof(PatienceMicroseconds));
        Cluster.CheckRange(AskMicroseconds, 0, int.MaxValue, nameof(AskMicroseconds));
        return this;
    }
}
