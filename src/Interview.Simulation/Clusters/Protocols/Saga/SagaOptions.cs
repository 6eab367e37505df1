namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>A saga's steps and injected failures.</summary>
/// <param name="Steps">The number of steps, each on its own service; from 1 to 32.</param>
/// <remarks>The orchestrator is process 0, the service of step i is process i, and any reader comes last.</remarks>
internal sealed record SagaOptions(int Steps)
{
    /// <summary>The maximum duration of a compensation attempt, in microseconds.</summary>
    internal const long AttemptMicroseconds = 1_000;

    /// <summary>The one-based step that fails permanently, or 0 for none.</summary>
    public int FailingStep { get; init; }

    /// <summary>The one-based step that has no compensation, or 0 if all have one.</summary>
    public int Pivot { get; init; }

    /// <summary>
    /// The probability that a compensation attempt fails in a timed run. In an untimed run, any positive value allows
    /// failure.
    /// </summary>
    public double FailureChance { get; init; }

    /// <summary>The only step whose compensation can fail, or 0 if any can.</summary>
    public int StubbornStep { get; init; }

    /// <summary>The maximum failures per compensation; at least 0. A bound guarantees termination.</summary>
    public int MaxFailures { get; init; } = int.MaxValue;

    /// <summary>Whether a compensation that failed is tried again.</summary>
    public bool Retries { get; init; } = true;

    /// <summary>Whether each step's changes are marked pending until the saga completes (a semantic lock).</summary>
    public bool PendingStates { get; init; }

    /// <summary>Whether to add a reader that acts on step 1's result unless it is marked pending.</summary>
    public bool HasReader { get; init; }

    /// <summary>The time at which the reader reads, in microseconds since the start; at least 0.</summary>
    public long ReadMicroseconds { get; init; } = 10_000;

    /// <summary>The orchestrator's retry interval in microseconds, or 0 for no resends on a lossless network.</summary>
    public long ResendMicroseconds { get; init; }

    /// <summary>The total number of processes.</summary>
    public int Processes => Steps + (HasReader ? 2 : 1);

    internal bool CanFail(int step) => FailureChance > 0 && (StubbornStep == 0 || StubbornStep == step);

    internal SagaOptions Validate()
    {
        Cluster.CheckRange(Steps, 1, 32, nameof(Steps));
        Cluster.CheckRange(FailingStep, 0, Steps, nameof(FailingStep));
        Cluster.CheckRange(Pivot, 0, Steps, nameof(Pivot));
        Cluster.CheckRange(FailureChance, 0, 1, nameof(FailureChance));
        Cluster.CheckRange(StubbornStep, 0, Steps, nameof(StubbornStep));
        Cluster.CheckRange(MaxFailures, 0, int.MaxValue, nameof(MaxFailures));
        Cluster.CheckRange(ReadMicroseconds, 0, int.MaxValue, nameof(ReadMicroseconds));
        Cluster.CheckRange(ResendMicroseconds, 0, int.MaxValue, nameof(ResendMicroseconds));
        return this;
    }
}
