using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Frame = Interview.Judge.Running.Values.HeapField.Frame;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;
using World = Interview.Judge.Running.Values.HeapField.World;

namespace Interview.Judge.Searching;

/// <summary>The data that a run shows: the judged code's objects, globals, and locals, and its services.</summary>
/// <remarks>
/// A class of the check lists its real state in <c>_shown</c>. If none does, a service shows all its attributes.
/// </remarks>
internal sealed class StateDisplay(Machine machine, Sources sources, ValueFormatter values)
{
    private const int MaxObjectsPerAuthor = 4;
    private const int MaxFieldsPerAuthor = 8;
    private const int MaxLocals = 12;

    private readonly WatchList _watched = new(machine);
    private readonly bool _checkListsState = sources.Check.Split('\n').Any(DeclaresShown);

    /// <summary>Indexes into the watch list, with the most recently used object last.</summary>
    private readonly List<int> _objects = [];

    /// <summary>Shows an object from now on, if it's a service or the check uses it directly.</summary>
    public void Watch(Value instance)
    {
        if (ShouldShow(instance) && _watched.GetOrAdd(instance) is { } index)
        {
            _objects.Remove(index);
            _objects.Add(index);
        }
    }

    /// <summary>Watches the services that the check created while it was loading.</summary>
    public void WatchGlobalServices()
    {
        foreach (var (_, value) in GetGlobals(machine[World.Memory], machine.Modules.Check))
        {
            Watch(value);
        }
    }

    public List<(string Name, string Value)> GetFields()
    {
        var globals = GetGlobals(machine.Heap[machine.Running, Thread.Memory], machine.Modules.Learner)
            .Where(global => IsOwnData(global.Value))
            .Select(global => (global.Name, values.Format(global.Value)));
        return
        [
            .. GetFields(Author.Learner).Concat(globals).Take(MaxFieldsPerAuthor),
            .. GetFields(Author.Check).Take(MaxFieldsPerAuthor),
        ];
    }

    public List<(string Name, string Value)> GetLocals(Position call)
    {
        if (call.Code.Author != Author.Learner)
        {
            return [];
        }

        return
        [
            .. call.Code.Variables
                .Select((name, index) =>
                    (Name: machine.ToText(name), Value: values.Unwrap(machine.Heap[call.Frame, Frame.Count + index])))
                .Where(local => !IsHiddenLocal(local.Name) && values.IsData(local.Value))
                .Take(MaxLocals)
                .Select(local => (local.Name, values.Format(local.Value))),
        ];
    }

    /// <summary>Finds an object's label, if the run has to tell it from others of its class.</summary>
    public string? FindLabel(Value instance) => _objects.Where(index => _watched[index] == instance)
        .Select(GetLabel).FirstOrDefault(label => label != machine.GetClass(instance).Name);

    /// <summary>Whether a line starts with <c>_shown</c>, followed by its value or a type annotation.</summary>
    private static bool DeclaresShown(string line) => line.Split('=')[0].Split(':')[0].Trim() == "_shown";

    /// <summary>Whether to omit a local. The names that the parser and compiler generate start with a period.</summary>
    private static bool IsHiddenLocal(string name) => name is "self" or "_" || name.StartsWith('.');

    private bool ShouldShow(Value instance)
    {
        if (!machine.HasAttributes(instance) || machine.GetClass(instance).IsError)
        {
            return false;
        }

        var runningCode = machine.GetCallStack().FirstOrDefault().Code;
        return machine.GetClass(instance).Author switch
        {
            Author.Learner => runningCode is { Author: Author.Check } or { Name: "check" },
            Author.Check when _checkListsState => GetListedNames(instance).Length > 0,
            Author.Check => runningCode?.Author == Author.Learner && GetShownAttributes(instance).Any(),
            _ => false,
        };
    }

    private IEnumerable<(string Name, string Value)> GetFields(Author author)
    {
        var objects = _objects.FindAll(index => machine.GetClass(_watched[index]).Author == author);
        if (author == Author.Learner && objects.Count == 1)
        {
            var instance = _watched[objects[0]];
            return GetShownAttributes(instance).Select(field => (field.Name, values.FormatNamed(field.Value)));
        }

        // Where not all objects fit, those that were used last have priority.
        var shown = objects.TakeLast(MaxObjectsPerAuthor).ToList();
        while (shown.Count > 1 && shown.Sum(index => GetShownAttributes(_watched[index]).Count()) > MaxFieldsPerAuthor)
        {
            shown.RemoveAt(0);
        }

        return shown.Order().SelectMany(index => GetShownAttributes(_watched[index])
            .Where(field => field.Name != "name")
            .Select(field => ($"{GetLabel(index)}.{field.Name}", values.Format(field.Value))));
    }

    private string GetLabel(int index)
    {
        var instance = _watched[index];
        var type = machine.GetClass(instance);
        var peers = _objects.FindAll(other => machine.GetClass(_watched[other]) == type);
        if (peers.Count == 1)
        {
            return type.Name;
        }

        var ordinal = peers.Count(other => other <= index);
        return values.FindName(instance) ?? $"{type.Name} {ordinal}";
    }

    private IEnumerable<(string Name, Value Value)> GetShownAttributes(Value instance)
    {
        var attributes = values.GetAttributes(instance);
        if (machine.GetClass(instance).Author == Author.Learner)
        {
            // Show a mangled private name, such as _Queue__items, without its prefix.
            return attributes.Where(field => IsOwnData(field.Value))
                .Select(field => field with { Name = field.Name.Split("__")[^1] });
        }

        var listed = GetListedNames(instance);
        return attributes
            .Where(field => _checkListsState
                ? listed.Contains(field.Name, StringComparer.Ordinal)
                : machine.Heap.GetKind(field.Value) != Kind.Instance)
            .Select(field => field with { Name = field.Name.TrimStart('_') });
    }

    private string[] GetListedNames(Value instance) =>
        machine.Find(machine.GetClass(instance), machine.Pool.Text("_shown")) is { Tag: Tag.Text } names
            ? machine.ToText(names).Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
            : [];

    private IEnumerable<(string Name, Value Value)> GetGlobals(Value memory, Namespace module) =>
        machine.Heap.GetFields(machine.Heap[memory, 0]).ToArray().Chunk(HeapField.MemberEntry.Count)
            .Where(entry => entry[0] == module.Value)
            .Select(entry => (machine.ToText(entry[1]), entry[2]));

    private bool IsOwnData(Value value) => values.IsData(value) && machine.GetClass(value).Author != Author.Check;
}
