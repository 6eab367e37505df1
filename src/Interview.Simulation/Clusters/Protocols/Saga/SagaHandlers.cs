namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>A service's handlers for saga commands.</summary>
internal sealed class SagaHandlers(SagaOptions options)
{
    /// <summary>The ID of the timer that ends a compensation attempt with success.</summary>
    public const int Succeeds = 2;

    /// <summary>The ID of the timer that ends a compensation attempt with failure.</summary>
    public const int Fails = 3;

    private const int OrchestratorIndex = 0;

    public SagaService OnMessage(
        int self, SagaService state, int from, in SagaMessage message, Effects<SagaMessage> effects)
    {
        switch (message.Kind)
        {
            case SagaMessageKind.Do when self == options.FailingStep:
                effects.Send(from, new(SagaMessageKind.Refused, self));
                return state;
            case SagaMessageKind.Do when state.Effect != SagaEffect.Undone:
                effects.Send(from, new(SagaMessageKind.Done, self));
                return CommitStep(state);
            case SagaMessageKind.Undo when state.IsInForce:
                return StartCompensation(self, state, effects);
            case SagaMessageKind.Undo:
                effects.Send(from, new(SagaMessageKind.Undone, self));
                return state;
            case SagaMessageKind.Confirm when state.IsInForce:
                effects.Send(from, new(SagaMessageKind.Confirmed, self));
                return state with { Effect = SagaEffect.Done };
            case SagaMessageKind.Read:
                effects.Send(from, new(SagaMessageKind.Seen, self, state.Effect));
                return state;
            default:
                return state;
        }
    }

    public static SagaService OnTimer(int self, SagaService state, int timer, Effects<SagaMessage> effects)
    {
        if (timer == Succeeds)
        {
            effects.CancelTimer(Fails);
            effects.Send(OrchestratorIndex, new(SagaMessageKind.Undone, self));
            return state with { Effect = SagaEffect.Undone, IsUndoing = false };
        }

        effects.CancelTimer(Succeeds);
        effects.Send(OrchestratorIndex, new(SagaMessageKind.UndoFailed, self));
        return state with { Failures = state.Failures + 1, IsUndoing = false };
    }

    private SagaService CommitStep(SagaService state)
    {
        if (state.Effect != SagaEffect.Nothing)
        {
            return state;
        }

        return state with { Effect = options.PendingStates ? SagaEffect.Pending : SagaEffect.Done };
    }

    /// <summary>
    /// Starts a compensation by racing two timers. Success takes a fixed time, and the failure timer's range is sized
    /// to win with the configured probability. In an untimed run, either can win.
    /// </summary>
    private SagaService StartCompensation(int self, SagaService state, Effects<SagaMessage> effects)
    {
        if (state.IsUndoing)
        {
            return state;
        }

        effects.SetTimer(Succeeds, SagaOptions.AttemptMicroseconds, SagaOptions.AttemptMicroseconds);
        if (options.CanFail(self) && state.Failures < options.MaxFailures)
        {
            var span = Math.Min(SagaOptions.AttemptMicroseconds / options.FailureChance, int.MaxValue);
            effects.SetTimer(Fails, 0, (long)Math.Round(span) - 1);
        }

        return state with { IsUndoing = true };
    }
}
