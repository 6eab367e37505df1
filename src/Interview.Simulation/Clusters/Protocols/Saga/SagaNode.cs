using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>
/// An orchestrated saga: a sequence of local transactions, compensated in reverse order if one fails.
/// </summary>
/// <param name="options">A saga's steps and injected failures.</param>
/// <remarks>
/// H. Garcia-Molina, K. Salem, "Sagas", SIGMOD 1987, sections 1 to 4: the outcome is T1..Tn or T1..Tj Cj..C1. The
/// orchestrator persists its progress and sends one command at a time, retrying as needed. Services are idempotent, and
/// ignore a late command for a compensated step. Pending flags are the semantic lock of C. Richardson, "Microservices
/// Patterns", 2018, section 4.3. Not modeled: parallel steps, choreography, savepoints, and steps that are retried
/// after the pivot.
/// </remarks>
internal sealed class SagaNode(SagaOptions options)
    : INode<SagaProcess, SagaMessage>, INarratedNode<SagaProcess, SagaMessage>
{
    private const int OrchestratorIndex = 0;
    private const int ResendTimer = 0;
    private const int ReadTimer = 1;

    private readonly SagaOrchestration _orchestration = new(options.Validate());
    private readonly SagaHandlers _handlers = new(options);

    /// <summary>A saga's steps and injected failures.</summary>
    public SagaOptions Options { get; } = options;

    /// <inheritdoc/>
    public SagaProcess Start(int self, Effects<SagaMessage> effects)
    {
        if (self == OrchestratorIndex)
        {
            return SendCommand(new(SagaStage.Forward, Step: 1), effects);
        }

        if (self <= Options.Steps)
        {
            return new SagaService(SagaEffect.Nothing, Failures: 0, IsUndoing: false);
        }

        effects.SetTimer(ReadTimer, Options.ReadMicroseconds, Options.ReadMicroseconds);
        return new SagaReader(HasActed: false);
    }

    /// <inheritdoc/>
    public SagaProcess On(int self, in SagaProcess state, in Input<SagaMessage> input, Effects<SagaMessage> effects) =>
        state switch
        {
            SagaOrchestrator { IsOver: true } => state,
            SagaOrchestrator orchestrator when input.Kind == InputKind.Timer => SendCommand(orchestrator, effects),
            SagaOrchestrator orchestrator =>
                _orchestration.OnReply(orchestrator, input.Message) is { } after ? SendCommand(after, effects) : state,
            SagaService service when input.Kind == InputKind.Timer =>
                SagaHandlers.OnTimer(self, service, input.Timer, effects),
            SagaService service => _handlers.OnMessage(self, service, input.From, input.Message, effects),
            SagaReader reader => Read(reader, input, effects),
        };

    /// <inheritdoc/>
    public SagaProcess Restart(int self, in SagaProcess crashed, Effects<SagaMessage> effects) => crashed switch
    {
        SagaOrchestrator { IsOver: false } orchestrator => SendCommand(orchestrator, effects),
        SagaService service => service with { IsUndoing = false },
        SagaOrchestrator or SagaReader => crashed,
    };

    /// <inheritdoc/>
    public void AddTo(in SagaProcess state, Fingerprint digest)
    {
        switch (state)
        {
            case SagaOrchestrator orchestrator:
                digest.Add((int)orchestrator.Stage).Add(orchestrator.Step);
                break;
            case SagaService service:
                digest.Add((int)service.Effect).Add(service.Failures).Add(service.IsUndoing ? 1 : 0);
                break;
            default:
                digest.Add(((SagaReader)state).HasActed ? 1 : 0);
                break;
        }
    }

    /// <inheritdoc/>
    public void AddTo(in SagaMessage message, Fingerprint digest) =>
        digest.Add((int)message.Kind).Add(message.Step).Add((int)message.Effect);

    /// <inheritdoc/>
    public Lane Lane(int self)
    {
        if (self == OrchestratorIndex)
        {
            return new("O", "orchestrator");
        }

        if (self <= Options.Steps)
        {
            return new(string.Create(CultureInfo.InvariantCulture, $"T{self}"), "service");
        }

        return new("R", "reader");
    }

    /// <inheritdoc/>
    public string Describe(in SagaMessage message) => SagaText.DescribeMessage(message);

    /// <inheritdoc/>
    public string Label(in SagaMessage message) => SagaText.GetLabel(message);

    /// <inheritdoc/>
    public void Describe(int self, in SagaProcess state, ICollection<StateChange> into) =>
        SagaText.DescribeState(state, into);

    /// <inheritdoc/>
    public string DescribeFiring(int timer, string process) => timer switch
    {
        ResendTimer => $"the resend timer of {process} fires",
        ReadTimer => $"{process} looks up the first booking",
        SagaHandlers.Succeeds => $"{process} cancels its booking",
        _ => $"{process} fails to cancel its booking",
    };

    /// <summary>Sends the orchestrator's current command, unless the saga has ended.</summary>
    private SagaOrchestrator SendCommand(SagaOrchestrator state, Effects<SagaMessage> effects)
    {
        if (state.IsOver)
        {
            effects.CancelTimer(ResendTimer);
            return state;
        }

        effects.Send(state.Step, SagaOrchestration.Command(state));
        if (Options.ResendMicroseconds > 0)
        {
            effects.SetTimer(ResendTimer, Options.ResendMicroseconds, Options.ResendMicroseconds);
        }

        return state;
    }

    private static SagaReader Read(SagaReader state, in Input<SagaMessage> input, Effects<SagaMessage> effects)
    {
        if (input.Kind == InputKind.Timer)
        {
            effects.Send(to: 1, new(SagaMessageKind.Read, Step: 1));
            return state;
        }

        return state.HasActed ? state : new(HasActed: input.Message.Effect == SagaEffect.Done);
    }
}
