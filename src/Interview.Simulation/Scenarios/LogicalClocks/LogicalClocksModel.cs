using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>A script's timestamps, and the true and inferred order of each pair of events.</summary>
public sealed class LogicalClocksModel
{
    private readonly Settings _settings;
    private readonly ImmutableArray<long> _lamport;
    private readonly ImmutableArray<VectorClock> _vectors;

    public LogicalClocksModel(Settings settings)
        : this(settings, message => message.IsSwitchedOff(settings))
    {
    }

    /// <summary>Initializes the model, overriding which messages the settings drop.</summary>
    public LogicalClocksModel(Settings settings, Func<DiagramMessage, bool> isLost)
    {
        _settings = settings;
        Diagram = EventDiagram.FromSettings(settings);
        Script = Diagram.ToScript(isLost);
        Order = CausalOrder.Of(Script);
        _lamport = ScriptClocks.Lamport(Script);
        _vectors = ScriptClocks.Vectors(Script);
        Pairs = [.. Order.Pairs];
        Concurrent = [.. Pairs.Where(pair => pair.Order == Causality.Concurrent)];
        Misleading = [.. Concurrent.Where(pair => _lamport[pair.First] != _lamport[pair.Second])];
        ComparesVectors = string.Equals(
            settings.Text(LogicalClocksScenario.Infer), LogicalClocksScenario.Vector, StringComparison.Ordinal);
        Wrong = ComparesVectors
            ? [.. Concurrent.Where(pair => ByVectors(pair) != Causality.Concurrent)]
            : Misleading;
    }

    internal static ImmutableArray<Lane> Lanes { get; } =
        [.. EventDiagram.Processes.Select(name => new Lane(name, "process"))];

    public EventDiagram Diagram { get; }

    public EventScript Script { get; }

    public CausalOrder Order { get; }

    public bool ComparesVectors { get; }

    public ImmutableArray<EventPair> Pairs { get; }

    public ImmutableArray<EventPair> Concurrent { get; }

    /// <summary>The concurrent pairs that have different Lamport timestamps.</summary>
    public ImmutableArray<EventPair> Misleading { get; }

    /// <summary>The concurrent pairs that the observer incorrectly considers ordered.</summary>
    public ImmutableArray<EventPair> Wrong { get; }

    public bool EffectsAreLarger => Pairs.All(pair => pair.Order switch
    {
        Causality.Before => _lamport[pair.First] < _lamport[pair.Second],
        Causality.After => _lamport[pair.First] > _lamport[pair.Second],
        _ => true,
    });

    public bool VectorsAreCausality => Pairs.All(pair => ByVectors(pair) == pair.Order);

    public string ConcurrentList => Concurrent.IsEmpty
        ? "none"
        : string.Join(", ", Concurrent.Select(pair => $"{Name(pair.First)}-{Name(pair.Second)}"));

    public string LamportList => FormatStamps(index => $"{_lamport[index]}");

    public string VectorList => FormatStamps(index => $"{_vectors[index]}");

    /// <summary>How often the observer is wrong, with one example.</summary>
    public string Conclusion
    {
        get
        {
            if (Wrong.IsEmpty)
            {
                return $"None of the {Concurrent.Length} concurrent pairs is mistaken for cause and effect.";
            }

            return $"{Wrong.Length} of the {Concurrent.Length} concurrent pairs "
                + $"{(Wrong.Length == 1 ? "is" : "are")} mistaken for cause and effect. {Mistake(Wrong[0])}";
        }
    }

    /// <summary>Explains why a concurrent pair looks causally ordered but isn't.</summary>
    internal string Mistake(EventPair pair)
    {
        var isInOrder = _lamport[pair.First] < _lamport[pair.Second];
        var (first, second) = isInOrder ? (pair.First, pair.Second) : (pair.Second, pair.First);
        return $"L({Name(first)}) = {_lamport[first]} is less than L({Name(second)}) = {_lamport[second]}, but "
            + $"{Name(first)} did not happen before {Name(second)}: the vectors {_vectors[first]} and "
            + $"{_vectors[second]} cannot be compared.";
    }

    /// <summary>Builds the script's trace, ending with a violation if the observer infers a wrong order.</summary>
    internal Trace Trace()
    {
        var writer = new TraceWriter(Lanes);
        foreach (var index in Script.Execution)
        {
            writer.SetState(atMicroseconds: null, _ => Stamps(index));
            Record(writer, index);
        }

        var trace = writer.Build();
        if (Wrong.IsEmpty)
        {
            return trace;
        }

        return trace.With(Script.Events[Wrong[0].Second].Process, TraceEventKind.Violation, Mistake(Wrong[0]));
    }

    /// <summary>Adds an event to a trace: first what it receives, and then each message that it sends.</summary>
    internal void Record(TraceWriter writer, int index)
    {
        var process = Script.Events[index].Process;
        if (FindReceived(index) is { } received)
        {
            writer.Receive(process, received.Name, $"{Describe(index)}.");
            writer.SetData(Diagram.Events[index]);
        }
        else if (!Diagram.ListOutgoing(index).Any())
        {
            writer.AddEvent(process, $"{Describe(index)}.");
            writer.SetData(Diagram.Events[index]);
        }

        foreach (var sent in Diagram.ListOutgoing(index))
        {
            writer.Send(process, Script.Events[sent.To].Process, sent.Name, $"{FormatActor(index)} sends {sent.Name}.");
            writer.SetMessageLabel(sent.Name);
            writer.SetData(Diagram.Events[index]);
        }
    }

    /// <summary>Describes an event's first action, such as "b: P1 sends m1".</summary>
    internal string Describe(int index)
    {
        if (FindReceived(index) is { } received)
        {
            return $"{FormatActor(index)} receives {received.Name}";
        }

        if (Diagram.ListOutgoing(index).FirstOrDefault() is { } sent)
        {
            return $"{FormatActor(index)} sends {sent.Name}";
        }

        return $"{FormatActor(index)} does local work";
    }

    internal DiagramMessage? FindReceived(int index) =>
        Script.Sendings[index] is null ? null : Diagram.FindIncoming(index);

    public bool IsSwitchedOff(DiagramMessage message) => message.IsSwitchedOff(_settings);

    /// <summary>Returns the timestamps of a steered run, which can lose more messages than the settings do.</summary>
    public LogicalClocksModel WithLost(Func<DiagramMessage, bool> isLost) =>
        new(_settings, message => IsSwitchedOff(message) || isLost(message));

    public long GetLamport(int index) => _lamport[index];

    /// <summary>Formats the timestamp that the observer compares.</summary>
    public string FormatStamp(int index) => ComparesVectors ? $"{_vectors[index]}" : $"{_lamport[index]}";

    /// <summary>Returns an event's Lamport and vector timestamps.</summary>
    internal ImmutableArray<StateChange> Stamps(int index) =>
        [new StateChange("L", $"{_lamport[index]}"), new StateChange("V", $"{_vectors[index]}")];

    private Causality ByVectors(EventPair pair) => _vectors[pair.First].Compare(_vectors[pair.Second]);

    private string FormatStamps(Func<int, string> stamp) =>
        string.Join(' ', Enumerable.Range(0, Script.Events.Length).Select(index => Name(index) + stamp(index)));

    private string FormatActor(int index) => $"{Name(index)}: {Lanes[Script.Events[index].Process].Id}";

    private string Name(int index) => Script.Events[index].Name;
}
