using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>Records a timed run as a trace, as untimed actions, or both.</summary>
/// <remarks>
/// A timed run consumes an ignored message, but an untimed run leaves it in flight. It is therefore recorded as a drop,
/// which is indistinguishable.
/// </remarks>
internal sealed class TimedRecorder<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly INode<TState, TMessage> _node;
    private readonly ClusterDescriber<TState, TMessage> _describer;
    private readonly ClusterTraceWriter<TState, TMessage>? _writer;
    private readonly ImmutableArray<ClusterAction>.Builder? _choices;
    private readonly List<Cuts> _partitions = [];
    private readonly bool _isOrdered;
    private ClientHistory _history;

    public TimedRecorder(INode<TState, TMessage> node, TimedOptions options, TimedRecordings recordings)
    {
        _node = node;
        _isOrdered = options.Network == Network.Ordered;
        _describer = new(node, new ClusterOptions(options.Processes, options.Network));
        _history = ClientHistory.Empty(options.Processes);
        _writer = recordings.HasFlag(TimedRecordings.Trace) ? new(_describer, options.Processes) : null;
        _choices = recordings.HasFlag(TimedRecordings.Choices) ? ImmutableArray.CreateBuilder<ClusterAction>() : null;
    }

    private TimedRecorder(TimedRecorder<TState, TMessage> other)
    {
        _node = other._node;
        _describer = other._describer;
        _isOrdered = other._isOrdered;
        _history = other._history;
        _writer = other._writer?.Copy();
        _partitions.AddRange(other._partitions);
        if (other._choices is { } choices)
        {
            _choices = ImmutableArray.CreateBuilder<ClusterAction>(choices.Count);
            _choices.AddRange(choices);
        }
    }

    public bool KeepsTrace => _writer is not null;

    public ClientHistory History => _history;

    public ImmutableArray<ClusterAction>? Choices => _choices?.ToImmutable();

    public ImmutableArray<Cuts> Partitions => [.. _partitions];

    public TimedRecorder<TState, TMessage> Copy() => new(this);

    public Trace? Build() => _writer?.Trace.Build();

    public void Time(long now)
    {
        if (_writer is { } writer)
        {
            writer.Trace.AtMicroseconds = now;
        }
    }

    public void Start(int process, in TState state, Effects<TMessage> effects)
    {
        _writer?.Start(process, state);
        Effects(process, effects);
    }

    public void Deliver(in Pending<TMessage> arrived, in TState before, in TState after, Effects<TMessage> effects)
    {
        _writer?.Receive(arrived.Process, arrived.From, arrived.Message, arrived.Ticket, before, after);
        if (_choices is not null)
        {
            var isIgnored = !_isOrdered && effects.IsEmpty && before.Equals(after);
            RecordChoice(isIgnored ? ClusterActionKind.Drop : ClusterActionKind.Deliver, arrived);
        }

        Effects(arrived.Process, effects);
    }

    public void Fire(int process, int timer, in TState before, in TState after, Effects<TMessage> effects)
    {
        _writer?.Timer(process, timer, before, after);
        if (_choices is not null)
        {
            var onlyResetsTimer = effects.OnlySets(timer) && before.Equals(after);
            if (!onlyResetsTimer)
            {
                _choices.Add(new ClusterAction(ClusterActionKind.FireTimer, process, timer));
            }
        }

        Effects(process, effects);
    }

    public void Restart(int process, in TState before, in TState after, Effects<TMessage> effects)
    {
        _writer?.Restart(process, before, after);
        _choices?.Add(new ClusterAction(ClusterActionKind.Restart, process));
        Effects(process, effects);
    }

    public void Drop(in Pending<TMessage> lost)
    {
        _writer?.Drop(lost.Process, lost.From, lost.Message, lost.Ticket);
        RecordChoice(ClusterActionKind.Drop, lost);
    }

    public void Duplicate(in Pending<TMessage> original) => RecordChoice(ClusterActionKind.Duplicate, original);

    public int Send(int process, int to, in TMessage message) => _writer?.Send(process, to, message) ?? -1;

    public void Fault(ScheduledFault fault, bool isCutAlready)
    {
        var action = new ClusterAction(fault.Kind, fault.Process);
        if (_choices is not null)
        {
            if (fault.Kind == ClusterActionKind.Partition)
            {
                action = action with { Other = GetOrAddPartition(fault.Cuts) };
                if (isCutAlready)
                {
                    // An untimed cluster has to heal before another partition can start.
                    _choices.Add(new ClusterAction(ClusterActionKind.Heal, Process: 0));
                }
            }

            _choices.Add(action);
        }

        _writer?.AddEvent(
            fault.Process, ClusterDescriber<TState, TMessage>.GetKind(fault.Kind), _describer.Name(fault));
    }

    private int GetOrAddPartition(Cuts cuts)
    {
        var index = _partitions.IndexOf(cuts);
        if (index < 0)
        {
            index = _partitions.Count;
            _partitions.Add(cuts);
        }

        return index;
    }

    private void RecordChoice(ClusterActionKind kind, in Pending<TMessage> message)
    {
        if (_choices is not null)
        {
            var digest = new Fingerprint();
            _node.AddTo(message.Message, digest);
            _choices.Add(new ClusterAction(kind, message.Process, message.From, digest.Value));
        }
    }

    private void Effects(int process, Effects<TMessage> effects)
    {
        _writer?.Effects(process, effects);
        if (_choices is not null)
        {
            _history = _history.After(process, effects.ClientSpan);
        }
    }
}
