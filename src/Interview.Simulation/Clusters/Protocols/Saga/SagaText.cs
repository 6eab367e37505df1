using Interview.Simulation.Traces;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>Trace text for sagas.</summary>
internal static class SagaText
{
    public static string DescribeMessage(in SagaMessage message) => message.Kind switch
    {
        SagaMessageKind.Do => Text($"\"do step {message.Step}\""),
        SagaMessageKind.Done => Text($"word that step {message.Step} is done"),
        SagaMessageKind.Refused => Text($"word that step {message.Step} failed"),
        SagaMessageKind.Undo => Text($"\"compensate step {message.Step}\""),
        SagaMessageKind.Undone => Text($"word that step {message.Step} is compensated"),
        SagaMessageKind.UndoFailed => Text($"word that the compensation of step {message.Step} failed"),
        SagaMessageKind.Confirm => Text($"\"step {message.Step} is final\""),
        SagaMessageKind.Confirmed => Text($"word that step {message.Step} is marked as final"),
        SagaMessageKind.Read => Text($"a question about step {message.Step}"),
        _ => Text($"\"{Format(message.Effect)}\""),
    };

    public static string GetLabel(in SagaMessage message) => message.Kind switch
    {
        SagaMessageKind.Do => Text($"do step {message.Step}"),
        SagaMessageKind.Undo => Text($"compensate step {message.Step}"),
        SagaMessageKind.Confirm => Text($"step {message.Step} is final"),
        SagaMessageKind.Read => Text($"question about step {message.Step}"),
        SagaMessageKind.Seen => Format(message.Effect),
        _ => "",
    };

    public static void DescribeState(SagaProcess state, ICollection<StateChange> into)
    {
        switch (state)
        {
            case SagaOrchestrator orchestrator:
                into.Add(new StateChange("saga", Format(orchestrator.Stage)));
                into.Add(new StateChange("step", orchestrator.IsOver ? "none" : Text($"{orchestrator.Step}")));
                break;
            case SagaService service:
                into.Add(new StateChange("effect", Format(service.Effect)));
                into.Add(new StateChange("failures", Text($"{service.Failures}")));
                break;
            default:
                into.Add(new StateChange("acted", ((SagaReader)state).HasActed ? "yes" : "no"));
                break;
        }
    }

    private static string Format(SagaStage stage) => stage switch
    {
        SagaStage.Forward => "goes forward",
        SagaStage.Backward => "goes back",
        SagaStage.Confirming => "confirms",
        SagaStage.Done => "all done",
        SagaStage.Compensated => "all compensated",
        _ => "given up",
    };

    private static string Format(SagaEffect effect) => effect switch
    {
        SagaEffect.Nothing => "nothing",
        SagaEffect.Pending => "pending",
        SagaEffect.Done => "done",
        _ => "undone",
    };
}
