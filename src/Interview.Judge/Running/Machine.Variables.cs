using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.Fields;
using Thread = Interview.Judge.Running.Values.Fields.Thread;

namespace Interview.Judge.Running;

// Locals, cells, globals, and the members of classes; and the statements that make functions and classes.
internal sealed partial class Machine
{
    private readonly Dictionary<(Definition Body, int Number, string Name), Class> _classes = [];

    /// <summary>A member of a module or a class, or unset.</summary>
    public Value GetMember(Namespace owner, Value name) =>
        owner.HasState && IndexIn(GetMemory(owner), owner, name) is >= 0 and var at
            ? Heap[GetMemory(owner), at + 2]
            : owner.Constants.GetValueOrDefault(name.Bits);

    /// <summary>A member of a class or of the first ancestor that has it, or unset.</summary>
    public Value Find(Class owner, Value name, int skip = 0)
    {
        for (var i = skip; i < owner.Order.Length; i++)
        {
            if (GetMember(owner.Order[i], name) is { IsSet: true } member)
            {
                return member;
            }
        }

        return Value.Unset;
    }

    public void SetMember(Namespace owner, Value name, Value value)
    {
        ref var memory = ref GetMemory(owner);
        var at = IndexIn(memory, owner, name);
        if (IsLoading && value.Tag != Tag.Object && at < 0)
        {
            owner.Constants[name.Bits] = value;
        }
        else
        {
            Heap.Splice(ref memory, Math.Max(at, 0), at < 0 ? 0 : 3, owner.Value, name, value);
            owner.HasState = true;
        }

        if (owner is Class made && Names.IsOperator(this.ToText(name)))
        {
            made.HasOperators = true;
        }
    }

    /// <summary>A new class. Runs that make the same classes in the same order share them.</summary>
    public Class DefineClass(string name, Author author, Definition body, Class[] bases)
    {
        var ancestors = bases.Sum(each => (long)each.Order.Length);
        Budget.Spend(100 + (ancestors * ancestors * bases.Length));
        var header = $"{name} {string.Join(' ', bases.Select(each => each.Value.Bits))}";
        var key = (body, this.IncrementCounter(World.LastClass).Payload, header);
        return _classes.TryGetValue(key, out var known) ? known : _classes[key] = Pool.Define(
            Class.Derive(name, author, body, bases)
            ?? throw this.TypeError("Cannot create a consistent method resolution order"));
    }

    /// <summary>The block with owner, name, and value of each member that is part of the state.</summary>
    private ref Value GetMemory(Namespace owner) =>
        ref Heap[owner.Author == Author.Learner ? Heap[Running, Thread.Memory] : this[World.Memory], 0];

    private int IndexIn(Value memory, Namespace owner, Value name)
    {
        var entries = Heap.GetFields(memory);
        Budget.Spend(entries.Length / 16);
        for (var at = 0; at < entries.Length; at += 3)
        {
            if (entries[at + 1] == name && entries[at] == owner.Value)
            {
                return at;
            }
        }

        return -1;
    }

    private bool StoreLocal(int variable)
    {
        _cells[_variables + variable] = Pop();
        Observer?.OnLocalAssigned();
        return true;
    }

    /// <summary>Handles a read of an unassigned local. A class body falls back to the globals.</summary>
    private Value LoadUnbound(int variable)
    {
        var name = _code.Variables[variable];
        if (_code.Routine.Kind != RoutineKind.Class)
        {
            throw this.Error("UnboundLocalError", $"the local variable '{this.ToText(name)}' has no value yet");
        }

        if (Modules.FindGlobal(_code.Module, name)
            .Or(Modules.FindFallback(_code.Module, name)) is { IsSet: true } global)
        {
            return global;
        }

        throw Modules.Undefined(_code.Module, name);
    }

    private bool LoadCell(int variable)
    {
        var cell = _cells[_variables + variable];
        var name = _code.Variables[variable];
        return Reads(cell, name, Heap[cell, 0]) && Push(Heap[cell, 0].IsSet
            ? Heap[cell, 0]
            : throw this.Error("NameError", $"the variable '{this.ToText(name)}' has no value yet"));
    }

    private bool StoreCell(int variable)
    {
        var cell = _cells[_variables + variable];
        var value = Pop();
        if (!Writes(cell, _code.Variables[variable], isAgain: Heap[cell, 0].IsSet))
        {
            return false;
        }

        Heap[cell, 0] = value;
        return HasWritten(cell, value);
    }

    private bool LoadGlobal(Value name)
    {
        var module = _code.Module;
        var value = Modules.FindGlobal(module, name);
        if (!value.IsSet)
        {
            value = Modules.FindFallback(module, name);
        }

        return (module.Author == Author.Library || Reads(Value.Unset, name, value))
            && Push(value.IsSet ? value : throw Modules.Undefined(module, name));
    }

    private bool StoreMember(Namespace owner, Value name, Value value)
    {
        var old = owner is Class made ? Find(made, name) : Modules.FindGlobal((Module)owner, name);
        if (!Writes(Value.Unset, name, isAgain: old.IsSet))
        {
            return false;
        }

        SetMember(owner, name, value);
        return HasWritten(Value.Unset, value);
    }

    private bool MakeFunction(Code code)
    {
        if (code.Computed.Count + code.Captures.Length == 0)
        {
            return Push(code.Value);
        }

        var defaults = Pop(code.Computed.Count);
        return Push(Heap.New(
            Kind.Function,
            [code.Value, .. defaults, .. code.Captures.Select(capture => _cells[_variables + capture.Outer])]));
    }

    private bool MakeClass()
    {
        Class[] bases = [.. Heap.GetFields(_cells[_variables]).ToArray().Select(this.AsBaseClass)];
        var made = DefineClass(_code.Name, _code.Author, _code, bases is [] ? [Types.Object] : bases);
        foreach (var (variable, name) in _code.Variables.Index())
        {
            var value = _cells[_variables + variable];
            if (value.IsSet && Heap.GetKind(value) != Kind.Cell && this.ToText(name)[0] != '.'
                && !(Heap.GetKind(value) == Kind.Tuple && Heap.GetFields(value).IsEmpty && name == Names.Annotations))
            {
                SetMember(made, name, value);
            }

            if (Heap.GetKind(value) == Kind.Instance && this.FindHook(value, "__set_name__") is { IsSet: true } hook)
            {
                CallQuietly(hook, value, made.Value, name);
            }
        }

        _private = Heap.Top;
        return Push(made.Value);
    }
}
