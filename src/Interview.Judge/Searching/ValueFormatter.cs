using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Formats values for a run, without running any Python. Locks and the like get a number.</summary>
internal sealed class ValueFormatter(Machine machine, ThreadRoster roster)
{
    private const int MaxLength = 200;
    private const int MaxAttributes = 6;
    private const int MaxArgumentLength = 40;

    private readonly WatchList _watched = new(machine);
    private readonly Dictionary<int, string> _labels = [];
    private readonly Dictionary<string, int> _countsByClass = [with(StringComparer.Ordinal)];

    /// <summary>The classes of services that have appeared in data, such as in a list of replicas.</summary>
    private readonly HashSet<Class> _namedServices = [];

    /// <summary>Whether a value is worth showing, unlike a function, a class, or a service of the check.</summary>
    public bool IsData(Value value)
    {
        if (!value.IsSet || value.Tag == Tag.Definition)
        {
            return false;
        }

        var type = machine.GetClass(value);
        if (type == machine.Types.Function)
        {
            return false;
        }

        var isService = type.Author == Author.Check && machine.Describe(value).EndsWith("()", StringComparison.Ordinal);
        return !isService || _namedServices.Contains(type);
    }

    public IEnumerable<(string Name, Value Value)> GetAttributes(Value instance) => machine.GetAttributes(instance)
        .ToArray().Chunk(2)
        .Select(pair => (Name: machine.ToText(pair[0]), Value: pair[1]))
        .Where(attribute => !attribute.Name.StartsWith('.') && IsData(attribute.Value));

    public string Format(Value value) =>
        Sources.Shorten(machine.Describe(value, item => FormatPrimitive(item) ?? FormatInstance(item)), MaxLength);

    /// <summary>Formats a value whose name already identifies it, so that a lock needs no number.</summary>
    public string FormatNamed(Value value) =>
        FindStatus(value) is { } status ? Sources.Shorten(status, MaxLength) : Format(value);

    /// <summary>Formats a value as <c>print</c> does, with no quotes around a string.</summary>
    public string FormatText(Value value) =>
        value.Tag == Tag.Text ? Sources.Shorten(machine.ToText(value), MaxLength) : Format(value);

    public string Quote(Value value) => Sources.Quote(FindLabel(value) ?? Format(value));

    /// <summary>Quotes the output of a call of <c>print</c>.</summary>
    public string QuoteOutput(Value[] items, Value separator)
    {
        var separatorText = separator.Tag == Tag.Text ? string.Concat(machine.ToText(separator).Take(MaxLength)) : " ";
        var text = string.Join(separatorText, items.Take(MaxLength).Select(FormatText));
        return string.IsNullOrWhiteSpace(text) ? "an empty line" : Sources.Quote(text, MaxLength);
    }

    /// <summary>Quotes a call, with the names of the arguments that are long or aren't data.</summary>
    public string QuoteCall(Code code, Value[] arguments)
    {
        var texts = arguments.Zip(code.Routine.Parameters, (value, parameter) => (parameter.Name, Value: Unwrap(value)))
            .SkipWhile(argument => argument.Name == "self")
            .Select(argument => FormatArgument(argument.Name, argument.Value));
        return Sources.Quote($"{code.Name}({string.Join(", ", texts)})", MaxLength);
    }

    /// <summary>Gets the value of a variable, which is in a cell if an inner function uses it.</summary>
    public Value Unwrap(Value variable) =>
        machine.Heap.GetKind(variable) == Kind.Cell ? machine.Heap[variable, HeapField.Cell.Value] : variable;

    /// <summary>Finds a synchronization primitive's label, such as "Lock 2"; null for other values.</summary>
    public string? FindLabel(Value value)
    {
        if (FindStatus(value) is null || _watched.GetOrAdd(value) is not { } index)
        {
            return null;
        }

        if (!_labels.TryGetValue(index, out var label))
        {
            var className = machine.GetClass(value).Name;
            _countsByClass[className] = _countsByClass.GetValueOrDefault(className) + 1;
            label = $"{className} {_countsByClass[className]}";
            _labels.Add(index, label);
        }

        return label;
    }

    /// <summary>Labels an object by its own name or number, such as "Replica EU"; null if it has none.</summary>
    public string? FindName(Value instance)
    {
        var value = GetAttributes(instance)
            .FirstOrDefault(attribute => attribute.Name.TrimStart('_') is "name" or "number").Value;
        if (!value.IsSet || value.Tag is not (Tag.Text or Tag.SmallInt))
        {
            return null;
        }

        var name = Sources.Shorten(FormatText(value));
        var className = machine.GetClass(instance).Name;
        return name.Contains(className, StringComparison.OrdinalIgnoreCase) ? name : $"{className} {name}";
    }

    private string FormatArgument(string name, Value value)
    {
        if (!IsData(value))
        {
            return name;
        }

        var text = Format(value);
        return text.Length <= MaxArgumentLength ? text : name;
    }

    private string? FormatPrimitive(Value value) =>
        FindLabel(value) is { } label ? $"{label} ({FindStatus(value)})" : null;

    private string? FormatInstance(Value value)
    {
        var type = machine.GetClass(value);
        if (machine.Heap.GetKind(value) != Kind.Instance || type.Author == Author.Library
            || Array.Exists(type.Order, ancestor => ancestor is { Author: Author.Library, Body: not null }))
        {
            return null;
        }

        var visible = GetAttributes(value)
            .Where(attribute => type.Author == Author.Learner || !attribute.Name.StartsWith('_')).ToList();
        if (visible.Count == 0 && FindName(value) is { } name)
        {
            _namedServices.Add(type);
            return name;
        }

        var attributes = visible.Take(MaxAttributes + 1).Select((attribute, index) =>
            index == MaxAttributes ? "…" : $"{attribute.Name}={machine.Describe(attribute.Value, FormatPrimitive)}");
        return $"{type.Name}({string.Join(", ", attributes)})";
    }

    /// <summary>Describes what a synchronization primitive means to the threads; null for other values.</summary>
    private string? FindStatus(Value value)
    {
        // Every formatted item passes through here, so this bounds the work for deeply nested data.
        machine.Budget.Spend(10);
        Value Own(string name) => machine.GetOwn(value, machine.Pool.Text(name));
        if (machine.GetClass(value).Author != Author.Library || machine.Heap.GetKind(value) != Kind.Instance)
        {
            return null;
        }

        var sleepers = machine.Heap.GetKind(Own("_sleepers")) == Kind.Tuple
            ? Array.ConvertAll(machine.Materialize(Own("_sleepers")), number => roster[number.Payload])
            : [];
        var waiting = sleepers.Length == 0 ? "" : $"; waiting: {string.Join(", ", sleepers)}";
        var holder = Own("_guard").IsSet ? machine.GetOwn(Own("_guard"), machine.Pool.Text("_holder")) : Own("_holder");
        if (holder.IsSet)
        {
            return (holder == Value.None ? "free" : $"held by {roster[holder.Payload]}") + waiting;
        }

        if (Own("_flag").IsSet)
        {
            return (Own("_flag") == Value.True ? "set" : "clear") + waiting;
        }

        if (Own("_permits") is { IsSet: true } permits)
        {
            return $"permits: {machine.Describe(permits)}";
        }

        if (Own("queue") is { IsSet: true } items)
        {
            return machine.Describe(items);
        }

        return null;
    }
}
