using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>The <c>logical-clocks</c> state machine: events occur in any causally valid order.</summary>
/// <remarks>An in-flight message may be lost. Its receiver continues without it.</remarks>
internal sealed class ScriptSystem : GuardedSystem<ScriptState>
{
    private readonly Settings _settings;
    private readonly EventDiagram _diagram;

    /// <summary>The model for each bit mask of lost messages, created on first use.</summary>
    private readonly LogicalClocksModel?[] _models;

    public ScriptSystem(Settings settings)
        : base(LogicalClocksModel.Lanes)
    {
        _settings = settings;
        _diagram = EventDiagram.FromSettings(settings);
        _models = new LogicalClocksModel?[1 << _diagram.Messages.Length];
        var lost = _diagram.Messages.Where(message => message.IsSwitchedOff(settings)).Sum(Bit);
        Initial = new(Sequence.Repeat(Lanes.Length, 0), lost);
    }

    public override ScriptState Initial { get; }

    public override ImmutableArray<StateInvariant<ScriptState>> Promises =>
    [
        new("effects-are-larger", state => GetModel(state).EffectsAreLarger, _ => "An effect has no larger number."),
        new("vectors-are-causality", state => GetModel(state).VectorsAreCausality, _ => "Vectors and causes differ."),
        new("conclusion-holds", state => Mistakes(state).IsEmpty, state => GetModel(state).Mistake(Mistakes(state)[0])),
    ];

    public override IEnumerable<StateChange> Shown(ScriptState state, int lane)
    {
        if (state.Done[lane] == 0)
        {
            return [new("L", "0"), new("V", $"{VectorClock.Zero(Lanes.Length)}")];
        }

        var lastEvent = GetEvents(lane)[state.Done[lane] - 1];
        return GetModel(state).Stamps(lastEvent);
    }

    public override IEnumerable<GuardedCommand<ScriptState>> Commands(ScriptState state) =>
    [
        .. Enumerable.Range(0, Lanes.Length)
            .Where(process => state.Done[process] < GetEvents(process).Length)
            .Select(process => RunNextEvent(state, process)),
        .. _diagram.Messages.Where(message => IsInFlight(state, message)).Select(message => Lose(state, message)),
    ];

    private static int Bit(DiagramMessage message) => 1 << message.Index;

    private static bool IsLost(ScriptState state, DiagramMessage message) => (state.Lost & Bit(message)) != 0;

    private LogicalClocksModel GetModel(ScriptState state) =>
        _models[state.Lost] ??= new LogicalClocksModel(_settings, message => IsLost(state, message));

    private int[] GetEvents(int process) =>
        [.. Enumerable.Range(0, _diagram.Events.Length).Where(index => _diagram.Events[index].Process == process)];

    private bool HasHappened(ScriptState state, int index)
    {
        var process = _diagram.Events[index].Process;
        var positionInProcess = Array.IndexOf(GetEvents(process), index);
        return positionInProcess < state.Done[process];
    }

    private ImmutableArray<EventPair> Mistakes(ScriptState state) =>
        [.. GetModel(state).Wrong.Where(pair => HasHappened(state, pair.First) && HasHappened(state, pair.Second))];

    private bool IsInFlight(ScriptState state, DiagramMessage message) =>
        !IsLost(state, message) && HasHappened(state, message.From) && !HasHappened(state, message.To);

    private GuardedCommand<ScriptState> RunNextEvent(ScriptState state, int process)
    {
        var index = GetEvents(process)[state.Done[process]];
        var model = GetModel(state);
        if (model.FindReceived(index) is { } received && !IsInFlight(state, received))
        {
            return Cannot(model.Describe(index), state, $"{received.Name} has not been sent.", process);
        }

        var next = state with { Done = state.Done.With(process, state.Done[process] + 1) };
        return Can(model.Describe(index), next, writer =>
        {
            model.Record(writer, index);
            foreach (var sent in _diagram.ListOutgoing(index).Where(message => message.IsSwitchedOff(_settings)))
            {
                RecordLoss(writer, sent, $"With these settings, {sent.Name} is lost.");
            }
        });
    }

    private GuardedCommand<ScriptState> Lose(ScriptState state, DiagramMessage message) => Can(
        $"{message.Name} is lost",
        state with { Lost = state.Lost | Bit(message) },
        writer => RecordLoss(writer, message, $"{message.Name} is lost."));

    private void RecordLoss(TraceWriter writer, DiagramMessage message, string text)
    {
        writer.Drop(_diagram.Events[message.To].Process, message.Name, text);
        writer.SetData(message);
    }
}
