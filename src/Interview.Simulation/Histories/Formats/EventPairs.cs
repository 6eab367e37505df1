using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Formats;

/// <summary>Pairs Jepsen invocation events with their completions.</summary>
/// <remarks>
/// An event's time is its one-based position. <c>:ok</c> means success, <c>:fail</c> means no effect, and <c>:info</c>
/// is indeterminate. A <c>:cas</c> can fail for any reason, so failure implies nothing about the value. In multi-key
/// tests, <c>[3 1]</c> means key 3 and value 1.
/// </remarks>
internal sealed class EventPairs
{
    private const string DefaultKey = "x";

    private readonly EventText _text;
    private readonly HistoryEvent[] _events;
    private readonly bool _hasKeys;
    private readonly bool _hasAdds;
    private readonly Dictionary<string, (int Operation, long Call, HistoryEvent Event)> _pendingByProcess =
        [with(StringComparer.Ordinal)];

    private readonly List<Operation<Request, string>> _operations = [];

    public EventPairs(EventText text, IEnumerable<HistoryEvent> events)
    {
        _text = text;
        _events = [.. events];
        HasTexts = Array.Exists(_events, entry => entry.Function is ":get" or ":put");
        _hasKeys = Array.Exists(_events, HasKey);
        _hasAdds = Array.Exists(_events, entry => entry.Function == ":add");
    }

    /// <summary>Whether the objects are strings, as in Porcupine's key-value histories.</summary>
    public bool HasTexts { get; }

    /// <summary>The operations in the order of their calls.</summary>
    /// <exception cref="FormatException">An event can't be paired. The message gives its line.</exception>
    public ImmutableArray<Operation<Request, string>> Read()
    {
        foreach (var (index, entry) in _events.Index().Where(item => item.Item.IsOfClient))
        {
            if (entry.Type == ":invoke")
            {
                Call(entry, index + 1);
            }
            else
            {
                End(entry, index + 1);
            }
        }

        return [.. _operations];
    }

    /// <summary>Whether an event's value must be a key-value pair.</summary>
    private static bool HasKey(HistoryEvent entry) => entry.Function switch
    {
        ":read" => entry.Type == ":invoke" && entry.Value is { Kind: EdnKind.List, Items.Length: 2 },

        // With a key, the value is [key [expected new]] instead of [expected new].
        ":cas" => entry.Value.Items is [_, { Kind: EdnKind.List }],
        _ => false,
    };

    private void Call(HistoryEvent entry, long time)
    {
        if (!_pendingByProcess.TryAdd(entry.Process, (_operations.Count, time, entry)))
        {
            var before = _pendingByProcess[entry.Process].Event.Function;
            throw _text.Fault(
                entry.At, $"process {entry.Process} calls {entry.Function} before its {before} has ended.");
        }

        _operations.Add(Operation.Unknown<Request, string>(entry.Process, time, ReadRequest(entry)));
    }

    private void End(HistoryEvent entry, long time)
    {
        if (!_pendingByProcess.Remove(entry.Process, out var called) || called.Event.Function != entry.Function)
        {
            throw _text.Fault(entry.At, $"{entry.Function} of process {entry.Process} ends, but it was never called.");
        }

        var request = _operations[called.Operation].Input;
        _operations[called.Operation] = entry.Type switch
        {
            ":ok" => Operation.Returned(entry.Process, called.Call, time, request, ReadAnswer(entry, request)),
            ":fail" => Operation.Failed<Request, string>(entry.Process, called.Call, time, request),
            _ => _operations[called.Operation],
        };
    }

    private Request ReadRequest(HistoryEvent entry)
    {
        var (key, value) = ReadKeyAndValue(entry);
        return entry.Function switch
        {
            ":read" or ":get" => Request.Read(key),
            ":write" or ":put" or ":set" => Request.Write(key, value.ToString()),
            ":cas" when value is { Kind: EdnKind.List, Items: [var expected, var next] } =>
                new Request(Verb.CompareAndSet, key, next.ToString(), expected.ToString()),
            ":cas" => throw _text.Fault(entry.At, $":cas takes two values, as in [0 1], but got {value}."),
            ":add" => new Request(Verb.Add, key, value.ToString()),
            ":append" => new Request(Verb.Append, key, value.ToString()),
            ":enqueue" => new Request(Verb.Enqueue, key, value.ToString()),
            ":dequeue" => new Request(Verb.Dequeue, key),
            _ => throw _text.Fault(
                entry.At,
                $"\"{entry.Function}\" cannot be checked, only :read, :write, :cas, :add, :enqueue, "
                + ":dequeue, :get, :set, :put, and :append."),
        };
    }

    private string ReadAnswer(HistoryEvent entry, Request request)
    {
        var value = ReadKeyAndValue(entry).Value;
        return request.Verb switch
        {
            Verb.Read when HasTexts && value.Text == "nil" => string.Empty,
            Verb.Read when value.Kind == EdnKind.List && _hasAdds =>
                throw _text.Fault(
                    entry.At, "this reads a set, but only counters, registers, and queues can be checked."),
            Verb.Read or Verb.Dequeue => value.ToString(),
            Verb.CompareAndSet => "yes",
            _ => Request.Done,
        };
    }

    private (string Key, EdnValue Value) ReadKeyAndValue(HistoryEvent entry)
    {
        if (_hasKeys && entry.Value is { Kind: EdnKind.List, Items: [var key, var value] })
        {
            return (key.ToString(), value);
        }

        return (entry.Key ?? DefaultKey, entry.Value);
    }
}
