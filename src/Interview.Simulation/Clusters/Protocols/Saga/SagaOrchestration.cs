namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>The orchestrator's state transitions.</summary>
internal sealed class SagaOrchestration(SagaOptions options)
{
    /// <summary>The step number of a saga that has ended.</summary>
    private const int NoStep = 0;

    /// <summary>Returns the command for the orchestrator's current stage and step.</summary>
    public static SagaMessage Command(SagaOrchestrator state)
    {
        var kind = state.Stage switch
        {
            SagaStage.Forward => SagaMessageKind.Do,
            SagaStage.Backward => SagaMessageKind.Undo,
            _ => SagaMessageKind.Confirm,
        };
        return new(kind, state.Step);
    }

    /// <summary>Returns the orchestrator's state after a reply, or null if the reply is unexpected.</summary>
    public SagaOrchestrator? OnReply(SagaOrchestrator state, SagaMessage answer)
    {
        if (answer.Step != state.Step)
        {
            return null;
        }

        return (state.Stage, answer.Kind) switch
        {
            (SagaStage.Forward, SagaMessageKind.Done) when state.Step < options.Steps =>
                state with { Step = state.Step + 1 },
            (SagaStage.Forward, SagaMessageKind.Done) when options.PendingStates => new(SagaStage.Confirming, Step: 1),
            (SagaStage.Forward, SagaMessageKind.Done) => new(SagaStage.Done, NoStep),
            (SagaStage.Forward, SagaMessageKind.Refused) => GoBackTo(state.Step - 1),
            (SagaStage.Backward, SagaMessageKind.Undone) => GoBackTo(state.Step - 1),
            (SagaStage.Backward, SagaMessageKind.UndoFailed) when options.Retries => state,
            (SagaStage.Backward, SagaMessageKind.UndoFailed) => new(SagaStage.GaveUp, NoStep),
            (SagaStage.Confirming, SagaMessageKind.Confirmed) when state.Step < options.Steps =>
                state with { Step = state.Step + 1 },
            (SagaStage.Confirming, SagaMessageKind.Confirmed) => new(SagaStage.Done, NoStep),
            _ => null,
        };
    }

    private SagaOrchestrator GoBackTo(int step) => step switch
    {
        0 => new(SagaStage.Compensated, NoStep),
        _ when step == options.Pivot => new(SagaStage.GaveUp, NoStep),
        _ => new(SagaStage.Backward, step),
    };
}
