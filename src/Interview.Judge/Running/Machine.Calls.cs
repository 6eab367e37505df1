using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.HeapField;

namespace Interview.Judge.Running;

// Calls of functions, classes, and built-in functions.
internal sealed partial class Machine
{
    /// <summary>The maximum recursion depth of built-in code, which uses the .NET stack.</summary>
    private const int MaxNesting = 150;

    private int _nesting;

    /// <summary>Whether any run has made an object with a <c>__del__</c>, which the judge never calls.</summary>
    public bool SkipsFinalizer { get; private set; }

    /// <summary>The exception that the running thread is handling, or None.</summary>
    public Value GetHandledError()
    {
        foreach (var (code, index, frame) in GetCallStack())
        {
            if (code.HandledErrors.Length > 0 && code.HandledErrors[index] >= 0)
            {
                return Heap[frame, Frame.Count + code.HandledErrors[index]].Or(Value.None);
            }
        }

        return Value.None;
    }

    /// <summary>Calls a function from built-in code, within the current step.</summary>
    public Value CallQuietly(Value function, params ReadOnlySpan<Value> arguments)
    {
        using var nested = Nest();
        var outerStopDepth = _stopDepth;
        _stopDepth = _depth;
        if (_atomicDepth == 0)
        {
            _atomicAuthor = Author.Library;
        }

        _atomicDepth++;
        try
        {
            Call(function, new(Value.Unset, arguments), ReturnAction.PassToBuiltIn);
            Run();
        }
        finally
        {
            _stopDepth = outerStopDepth;
            _atomicDepth--;
        }

        var error = _uncaught;
        _uncaught = Value.Unset;
        if (_halt != Halt.None)
        {
            throw new HaltedException();
        }

        if (error.IsSet)
        {
            throw new PythonException(error);
        }

        return _lastResult;
    }

    /// <summary>Counts a level of recursion in built-in code until it's disposed.</summary>
    public Nested Nest()
    {
        Budget.Spend(4);
        if (_nesting >= MaxNesting)
        {
            throw this.Error("RecursionError", "maximum recursion depth exceeded");
        }

        _nesting++;
        return new(this);
    }

    /// <summary>The code of a function that is written in Python, or null.</summary>
    public Code? FindFunctionCode(Value function) =>
        Pool.FindDefinition(
            Heap.GetKind(function) == Kind.Function ? Heap[function, HeapField.Function.Code] : function)
            as Code;

    private bool Call(Value function, in Arguments arguments, ReturnAction then, Value result = default)
    {
        var kind = Heap.GetKind(function);
        if (kind == Kind.Method)
        {
            Observer?.OnUse(Heap[function, HeapField.Method.Self]);
            return CallNested(
                Heap[function, HeapField.Method.Function],
                arguments.Prepend(Heap[function, HeapField.Method.Self]),
                then,
                result);
        }

        return Pool.FindDefinition(kind == Kind.Function ? Heap[function, HeapField.Function.Code] : function) switch
        {
            Code code => CallCode(function, code, arguments, then, result),
            Native native => CallNative(native, arguments, then, result),
            Class type => Instantiate(type, arguments, then),
            Unavailable when _code.Sites[_next - 1] is Call { IsDecorator: true } => Deliver(function, then),
            Unavailable missing => throw missing.Refusal,
            _ => CallObject(function, arguments, then, result),
        };
    }

    private bool CallObject(Value callable, in Arguments arguments, ReturnAction then, Value result)
    {
        var hook = this.FindHook(callable, "__call__");
        if (!hook.IsSet)
        {
            throw this.TypeError($"'{this.GetClass(callable).Name}' object is not callable");
        }

        return CallNested(hook, arguments.Prepend(callable), then, result);
    }

    /// <summary>Forwards a call under the recursion limit, because forwarding can be circular.</summary>
    private bool CallNested(Value function, in Arguments arguments, ReturnAction then, Value result)
    {
        using var nested = Nest();
        return Call(function, arguments, then, result);
    }

    private bool CallLibrary(string name, ReturnAction then, params ReadOnlySpan<Value> arguments) =>
        Call(Modules.GetIntrinsic(Pool.Text(name)), new(Value.Unset, arguments), then);

    private bool CallCode(Value function, Code code, in Arguments arguments, ReturnAction then, Value result)
    {
        if (code is { IsAtomic: true, Author: Author.Check })
        {
            RequireOwnStep();
        }

        if (code.IsAtomic && !Touch(isCall: true))
        {
            return false;
        }

        var frame = NewFrame(function, code, arguments);
        if (code.IsGenerator)
        {
            var generator = Heap.New(Kind.Generator, frame, Value.Unset);
            return Deliver(result.Or(generator), then);
        }

        return Enter(frame, then, result);
    }

    private Value NewFrame(Value function, Code code, in Arguments arguments)
    {
        Budget.Spend(6);
        var frame = Heap.Allocate(Kind.Record, code.FrameLength);
        Heap[frame, Frame.Code] = code.Value;
        var slots = Heap.GetFields(frame)[Frame.Count..];
        code.Signature.Bind(this, code, arguments, slots);
        var closure = function.Tag == Tag.Object ? Heap.GetFields(function)[1..] : [];
        for (var i = 0; i < code.Signature.Count; i++)
        {
            if (!slots[i].IsSet)
            {
                slots[i] = GetDefaultArgument(code, i, closure);
            }
        }

        foreach (var cell in code.Cells)
        {
            slots[cell] = Heap.New(Kind.Cell, slots[cell]);
        }

        for (var i = 0; i < code.Captures.Length; i++)
        {
            slots[code.Captures[i].Own] = closure[code.Computed.Count + i];
        }

        return frame;
    }

    private Value GetDefaultArgument(Code code, int parameter, ReadOnlySpan<Value> closure)
    {
        if (code.Defaults[parameter].IsSet)
        {
            return code.Defaults[parameter];
        }

        var at = code.Computed.IndexOf(parameter);
        if (at < 0)
        {
            throw code.Signature.Missing(this, code.Name, parameter);
        }

        return closure[at];
    }

    private bool CallNative(Native native, in Arguments arguments, ReturnAction then, Value result)
    {
        if (native.Hook is { } name && arguments.Count == 1
            && this.FindHook(arguments[0], name) is { IsSet: true } hook)
        {
            return CallNested(hook, arguments, then, result);
        }

        if (native.Iterable >= 0 && native.Iterable < arguments.Count && this.IsLazy(arguments[native.Iterable]))
        {
            return Drain(native, arguments, then, result);
        }

        var slots = native.Bind(this, arguments);
        var isVisible = !native.IsQuiet && AnyShared(slots, native.Rest);
        if (isVisible && !Touch())
        {
            return false;
        }

        Budget.Spend(4);
        var value = native.Body(this, slots);
        if (isVisible && native.Owner is not null)
        {
            Observer?.OnCall(native.Name, value);
        }

        return Deliver(result.Or(value), then);
    }

    /// <summary>
    /// Collects a generator's items before calling a built-in function, so that other threads can interleave.
    /// </summary>
    private bool Drain(Native native, in Arguments arguments, ReturnAction then, Value result)
    {
        var all = arguments.All();
        var named = this.NewDict();
        for (var i = 0; i < arguments.Keywords.Length; i++)
        {
            this.Put(named, arguments.Keywords[i], all[arguments.Count + i]);
        }

        var positional = this.NewTuple(all.AsSpan(0, arguments.Count));
        Value[] call = [native.Value, positional, named, Value.Small(native.Iterable)];
        return Call(Modules.GetIntrinsic(Pool.Text("_drain")), new(Value.Unset, call), then, result);
    }

    private bool Instantiate(Class type, in Arguments arguments, ReturnAction then)
    {
        if (type.Constructor.IsSet)
        {
            return CallNested(
                type.Constructor, type.Body is null ? arguments : arguments.Prepend(type.Value), then, default);
        }

        if (type.Layout == Kind.Immediate)
        {
            throw this.TypeError($"cannot create '{type.Name}' instances");
        }

        var instance = this.New(type);
        if (type.IsError)
        {
            this.SetOwn(instance, Names.Args, this.NewTuple(arguments.All().AsSpan(0, arguments.Count)));
        }

        SkipsFinalizer |= type.Author == Author.Learner && this.FindHook(instance, "__del__").IsSet;
        Observer?.OnUse(instance);
        return CallNested(Find(type, Names.Init), arguments.Prepend(instance), then, instance);
    }

    private bool Apply()
    {
        var named = Pop();
        var positional = Pop();
        var function = Pop();
        var entries = this.GetItems(named).ToArray();
        Value[] keywords = [.. entries.Where((_, at) => at % 2 == 0)];
        Value[] values = [.. Heap.GetFields(positional), .. entries.Where((_, at) => at % 2 == 1)];
        Budget.Spend(10 + values.Length);
        return Call(function, new(Value.Unset, values, keywords), ReturnAction.Push);
    }

    public readonly ref struct Nested(Machine machine)
    {
        public void Dispose() => machine._nesting--;
    }
}
