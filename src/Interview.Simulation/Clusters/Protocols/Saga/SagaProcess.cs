namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>The state of a saga's orchestrator, service, or reader.</summary>
internal closed record SagaProcess;

/// <summary>The state of the orchestrator; all of it is durable.</summary>
/// <param name="Stage">A saga's current phase or final outcome.</param>
/// <param name="Step">The one-based current step, or 0 after the saga ends.</param>
internal sealed record SagaOrchestrator(SagaStage Stage, int Step) : SagaProcess
{
    /// <summary>Whether the saga is over.</summary>
    public bool IsOver => Step == 0;
}

/// <summary>
/// The state of a saga service. Committed transactions are durable, but an attempt in progress isn't.
/// </summary>
/// <param name="Effect">The status of a saga step.</param>
/// <param name="Failures">How many attempts of its compensation have failed.</param>
/// <param name="IsUndoing">Whether a compensation attempt is in progress.</param>
internal sealed record SagaService(SagaEffect Effect, int Failures, bool IsUndoing) : SagaProcess
{
    /// <summary>How many local transactions for the step and its compensation have committed.</summary>
    public int Commits => Effect switch
    {
        SagaEffect.Nothing => 0,
        SagaEffect.Undone => 2,
        _ => 1,
    };

    /// <summary>Whether the step was done and is not compensated.</summary>
    public bool IsInForce => Effect is SagaEffect.Pending or SagaEffect.Done;
}

/// <summary>The state of the reader.</summary>
/// <param name="HasActed">Whether it has acted on what step 1 did.</param>
internal sealed record SagaReader(bool HasActed) : SagaProcess;

/// <summary>A saga's current phase or final outcome.</summary>
internal enum SagaStage
{
    /// <summary>The saga is executing its steps in order.</summary>
    Forward,

    /// <summary>The saga is compensating its steps in reverse order.</summary>
    Backward,

    /// <summary>All steps have succeeded, and the saga is clearing their pending flags.</summary>
    Confirming,

    /// <summary>All steps are done.</summary>
    Done,

    /// <summary>Every completed step has been compensated.</summary>
    Compensated,

    /// <summary>A compensation failed and is not tried again, or a step has none.</summary>
    GaveUp,
}

/// <summary>The status of a saga step.</summary>
public enum SagaEffect
{
    /// <summary>The step hasn't run.</summary>
    Nothing,

    /// <summary>The step has committed, but is visibly marked as subject to compensation.</summary>
    Pending,

    /// <summary>The step has committed.</summary>
    Done,

    /// <summary>The step committed and was then compensated.</summary>
    Undone,
}
