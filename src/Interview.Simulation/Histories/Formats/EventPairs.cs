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
    private const string OnlyKey = "x";

    private readonly EventText _text;
    private readonly HistoryEvent[] _events;
    private readonly bool _hasKeys;
    private readonly bool _hasAdds;
    private readonly Dictionary<string, (int Operation, long Call, HistoryEvent Event)> _open =
        new(StringComparer.Ordinal);

    private readonly List<Operation<Request, string>> _operations = [];

    public EventPairs(EventText text, IEnumerable<HistoryEvent> events)
    {
        _text = text;
        _events = [.. events];
        HasTexts = Array.Exists(_events, other => other.Function is ":get" or ":put");
        _hasKeys = Array.Exists(_events, HasKey);
        _hasAdds = Array.Exists(_events, other => other.Function == ":add");
    }

    /// <summary>Whether the objects are strings, as in Porcupine's key-value histories.</summary>
    public bool HasTexts { get; }

    /// <summary>The operations in the order of their calls.</summary>
    /// <exception cref="FormatException">An event can't be paired. The message gives its line.</exception>
    public ImmutableArray<Operation<Request, string>> Read()
    {
        foreach (var (index, one) in _events.Index().Where(item => item.Item.IsOfClient))
        {
            if (one.Type == ":invoke")
            {
                Call(one, index + 1);
            }
            else
            {
                End(one, index + 1);
            }
        }

        return [.. _operations];
    }

    /// <summary>Whether an event's value must be a key-value pair.</summary>
    private static bool HasKey(HistoryEvent one) => one.Function switch
    {
        ":read" => one.Type == ":invoke" && one.Value is { Kind: EdnKind.List, Items.Length: 2 },
        ":cas" => one.Value.Items is [_, { Kind: EdnKind.List }],
        _ => false,
    };

    private void Call(HistoryEvent one, long time)
    {
        if (!_open.TryAdd(one.Process, (_operations.Count, time, one)))
        {
            var before = _open[one.Process].Event.Function;
            throw _text.Fault(one.At, $"process {one.Process} calls {one.Function} before its {before} has ended.");
        }

        _operations.Add(Operation.Unknown<Request, string>(one.Process, time, RequestOf(one)));
    }

    private void End(HistoryEvent one, long time)
    {
        if (!_open.Remove(one.Process, out var called) || called.Event.Function != one.Function)
        {
            throw _text.Fault(one.At, $"{one.Function} of process {one.Process} ends, but it was never called.");
        }

        var request = _operations[called.Operation].Input;
        _operations[called.Operation] = one.Type switch
        {
            ":ok" => Operation.Returned(one.Process, called.Call, time, request, AnswerOf(one, request)),
            ":fail" => Operation.Failed<Request, string>(one.Process, called.Call, time, request),
            _ => _operations[called.Operation],
        };
    }

    private Request RequestOf(HistoryEvent one)
    {
        var (key, value) = KeyAndValue(one);
        return one.Function switch
        {
            ":read" or ":get" => Request.Read(key),
            ":write" or ":put" or ":set" => Request.Write(key, value.ToString()),
            ":cas" when value is { Kind: EdnKind.List, Items: [var expected, var next] } =>
                new Request(Verb.CompareAndSet, key, next.ToString(), expected.ToString()),
            ":cas" => throw _text.Fault(one.At, $":cas takes two values, as in [0 1], but got {value}."),
            ":add" => new Request(Verb.Add, key, value.ToString()),
            ":append" => new Request(Verb.Append, key, value.ToString()),
            ":enqueue" => new Request(Verb.Enqueue, key, value.ToString()),
            ":dequeue" => new Request(Verb.Dequeue, key),
            _ => throw _text.Fault(
                one.At,
                $"\"{one.Function}\" cannot be checked, only :read, :write, :cas, :add, :enqueue, :dequeue, :get, :put "
                + "and :append."),
        };
    }

    private string AnswerOf(HistoryEvent one, Request request)
    {
        var value = KeyAndValue(one).Value;
        return request.Verb switch
        {
            Verb.Read when HasTexts && value.Text == "nil" => string.Empty,
            Verb.Read when value.Kind == EdnKind.List && _hasAdds =>
                throw _text.Fault(one.At, "this reads a set, but only counters, registers, and queues can be checked."),
            Verb.Read or Verb.Dequeue => value.ToString(),
            Verb.CompareAndSet => "yes",
            _ => Request.Done,
        };
    }

    private (string Key, EdnValue Value) KeyAndValue(HistoryEvent one) =>
        _hasKeys && one.Value is { Kind: EdnKind.List, Items: [var key, var value] }
            ? (key.ToString(), value)
            : (one.Key ?? OnlyKey, one.Value);
}
