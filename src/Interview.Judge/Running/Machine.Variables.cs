using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.HeapField;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running;

// Locals, cells, globals, and the members of classes; and the statements that make functions and classes.
internal sealed partial class Machine
{
    private readonly Dictionary<(Definition Body, int Number, string Name), Class> _classes = [];

    /// <summary>A member of a module or a class, or unset.</summary>
    public Value GetMember(Namespace owner, Value name)
    {
        if (owner.HasState)
        {
            var memory = GetMemory(owner);
            var at = IndexIn(memory, owner, name);
            if (at >= 0)
            {
                return Heap[memory, at + HeapField.MemberEntry.Value];
            }
        }

        return owner.Constants.GetValueOrDefault(name.Bits);
    }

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
            Heap.Splice(
                ref memory, Math.Max(at, 0), at < 0 ? 0 : HeapField.MemberEntry.Count, owner.Value, name, value);
            owner.HasState = true;
        }

        if (owner is Class type && Names.IsOperator(this.ToText(name)))
        {
            type.HasOperators = true;
        }
    }

    /// <summary>A new class. Runs that make the same classes in the same order share them.</summary>
    public Class DefineClass(string name, Author author, Definition body, Class[] bases)
    {
        var ancestors = bases.Sum(each => (long)each.Order.Length);
        Budget.Spend(100 + (ancestors * ancestors * bases.Length));
        var header = $"{name} {string.Join(' ', bases.Select(each => each.Value.Bits))}";
        var key = (body, this.IncrementCounter(World.LastClass).Payload, header);
        if (_classes.TryGetValue(key, out var known))
        {
            return known;
        }

        var type = Class.Derive(name, author, body, bases)
            ?? throw this.TypeError("Cannot create a consistent method resolution order");
        _classes[key] = Pool.Define(type);
        return type;
    }

    /// <summary>The block with owner, name, and value of each member that is part of the state.</summary>
    private ref Value GetMemory(Namespace owner) =>
        ref Heap[owner.Author == Author.Learner ? Heap[Running, Thread.Memory] : this[World.Memory], 0];

    private int IndexIn(Value memory, Namespace owner, Value name)
    {
        var entries = Heap.GetFields(memory);
        Budget.Spend(entries.Length / 16);
        for (var at = 0; at < entries.Length; at += HeapField.MemberEntry.Count)
        {
            if (entries[at + HeapField.MemberEntry.Name] == name
                && entries[at + HeapField.MemberEntry.Owner] == owner.Value)
            {
                return at;
            }
        }

        return -1;
    }

    private bool LoadLocal(int variable)
    {
        var value = _cells[_variables + variable];
        return Push(value.IsSet ? value : LoadUnbound(variable));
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

        var value = Modules.FindGlobal(_code.Module, name).Or(Modules.FindFallback(_code.Module, name));
        if (!value.IsSet)
        {
            throw Modules.Undefined(_code.Module, name);
        }

        return value;
    }

    private bool LoadCell(int variable)
    {
        var cell = _cells[_variables + variable];
        var name = _code.Variables[variable];
        var value = Heap[cell, HeapField.Cell.Value];
        if (!Reads(cell, name, value))
        {
            return false;
        }

        if (!value.IsSet)
        {
            throw this.Error("NameError", $"the variable '{this.ToText(name)}' has no value yet");
        }

        return Push(value);
    }

    private bool StoreCell(int variable)
    {
        var cell = _cells[_variables + variable];
        var value = Pop();
        if (!Writes(cell, _code.Variables[variable], isAgain: Heap[cell, HeapField.Cell.Value].IsSet))
        {
            return false;
        }

        Heap[cell, HeapField.Cell.Value] = value;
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

        if (module.Author != Author.Library && !Reads(Value.Unset, name, value))
        {
            return false;
        }

        if (!value.IsSet)
        {
            throw Modules.Undefined(module, name);
        }

        return Push(value);
    }

    private bool StoreMember(Namespace owner, Value name, Value value)
    {
        var oldValue = owner is Class type ? Find(type, name) : Modules.FindGlobal((PythonModule)owner, name);
        if (!Writes(Value.Unset, name, isAgain: oldValue.IsSet))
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
        // A class body's only parameter is the tuple of its base classes.
        Class[] bases = [.. Heap.GetFields(_cells[_variables]).ToArray().Select(this.AsBaseClass)];
        var type = DefineClass(_code.Name, _code.Author, _code, bases is [] ? [Types.Object] : bases);
        foreach (var (variable, name) in _code.Variables.Index())
        {
            var value = _cells[_variables + variable];
            if (BecomesMember(name, value))
            {
                SetMember(type, name, value);
            }

            if (Heap.GetKind(value) == Kind.Instance && this.FindHook(value, "__set_name__") is { IsSet: true } hook)
            {
                CallQuietly(hook, value, type.Value, name);
            }
        }

        _privateHeapStart = Heap.Top;
        return Push(type.Value);
    }

    /// <summary>Whether a variable of a class body becomes a member of the class.</summary>
    private bool BecomesMember(Value name, Value value)
    {
        var kind = Heap.GetKind(value);
        if (!value.IsSet || kind == Kind.Cell)
        {
            return false;
        }

        var isGenerated = this.ToText(name)[0] == '.';
        var isEmptyAnnotations = name == Names.Annotations && kind == Kind.Tuple && Heap.GetFields(value).IsEmpty;
        return !isGenerated && !isEmptyAnnotations;
    }
}
