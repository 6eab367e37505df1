using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

// The loop over instructions, and those that work on operands, containers, and iterators.
internal sealed partial class Machine
{
    private void Run()
    {
        while (_depth > _stopDepth && _halt == Halt.None)
        {
            try
            {
                RunUntilException();
            }
            catch (PythonException exception)
            {
                Budget.Spend(2_000);
                Unwind(exception.Error);
            }
        }
    }

    private void RunUntilException()
    {
        while (_depth > _stopDepth && _halt == Halt.None)
        {
            var top = _top;
            Budget.Spend(1);
            if (!Execute(in _instructions[_next++]))
            {
                _next--;
                _top = top;
                _halt = Halt.Paused;
            }
        }
    }

    private bool Execute(in Instruction i) => i.Op switch
    {
        Op.Constant => Push(new(i.Argument)),
        Op.Pop => Discard(),
        Op.Copy => Push(_cells[_top - i.Argument]),
        Op.Sink => Sink(i.Argument),
        Op.LoadLocal => LoadLocal(i.Argument),
        Op.StoreLocal => StoreLocal(i.Argument),
        Op.LoadCell => LoadCell(i.Argument),
        Op.StoreCell => StoreCell(i.Argument),
        Op.LoadGlobal => LoadGlobal(new(i.Argument)),
        Op.StoreGlobal => StoreMember(_code.Module, new(i.Argument), Pop()),
        Op.LoadIntrinsic => Push(Modules.GetIntrinsic(new(i.Argument))),
        Op.LoadAttribute => LoadAttribute(new(i.Argument)),
        Op.StoreAttribute => StoreAttribute(new(i.Argument), bypassesHook: i.Extra == 1),
        Op.LoadItem => LoadItem(),
        Op.StoreItem => StoreItem(),
        Op.Binary => Binary((Operator)i.Argument, isAugmented: i.Extra == 1),
        Op.Build => Push(this.Build((DisplayKind)i.Argument, Pop(i.Extra))),
        Op.Unpack => Unpack(i.Argument, i.Extra),
        Op.Jump => JumpTo(i.Argument),
        Op.JumpIfTrue or Op.JumpIfFalse => Branch(i),
        Op.Iterate => Iterate(Pop()),
        Op.Next => Next(Pop(), i.Argument),
        Op.Call => CallOperand(i.Argument, _code.Keywords[i.Extra]),
        Op.Apply => Apply(),
        Op.MakeFunction => MakeFunction((Code)Pool[new(i.Argument)]),
        Op.MakeClass => MakeClass(),
        Op.Return => Return(Pop()),
        Op.Yield => Yield(Pop()),
        Op.Raise => Raise(Pop()),
        Op.Matches => MatchException(),
        _ => Fail(Pop()),
    };

    private bool Push(Value value)
    {
        _cells[_top++] = value;
        return true;
    }

    private Value Pop() => _cells[--_top];

    /// <summary>Pops operands and returns them oldest first. The span is valid until the next push.</summary>
    private Span<Value> Pop(int count)
    {
        _top -= count;
        return _cells.AsSpan(_top, count);
    }

    private bool Discard()
    {
        _top--;
        return true;
    }

    private bool CallOperand(int argumentCount, Value[] keywords)
    {
        var arguments = Pop(argumentCount);
        var function = Pop();
        return Call(function, new(Value.Unset, arguments, keywords), ReturnAction.Push);
    }

    private bool MatchException()
    {
        var classes = Pop();
        var error = Pop();
        return Push(this.IsSubclass(this.GetClass(error), classes));
    }

    private bool Sink(int depth)
    {
        var operands = _cells.AsSpan(_top - depth, depth);
        var top = operands[^1];
        operands[..^1].CopyTo(operands[1..]);
        operands[0] = top;
        return true;
    }

    private bool Branch(in Instruction instruction)
    {
        var test = Pop();
        if (test.Tag == Tag.Object && (this.FindHook(test, "__bool__").IsSet || this.FindHook(test, "__len__").IsSet))
        {
            return CallLibrary("_truth", ReturnAction.Retry, test);
        }

        if (Heap.GetKind(test) != Kind.Instance && IsShared(test) && !Touch())
        {
            return false;
        }

        var truth = test == Value.True || (test != Value.False && this.IsTrue(test));
        if (instruction.Extra != (int)TestNarration.Silently)
        {
            Observer?.OnTest(instruction.Extra == (int)TestNarration.AsItIs ? truth : !truth);
        }

        var jumps = instruction.Op == Op.JumpIfTrue ? truth : !truth;
        if (jumps)
        {
            JumpTo(instruction.Argument);
        }

        return true;
    }

    private bool Binary(Operator op, bool isAugmented)
    {
        var right = Pop();
        var left = Pop();
        if (op is Operator.Is or Operator.IsNot)
        {
            return Push(op == Operator.Is ? left == right : left != right);
        }

        if (op is Operator.In or Operator.NotIn && (this.IsLazy(right) || this.FindHook(right, "__contains__").IsSet))
        {
            return CallLibrary("_contains", ReturnAction.Push, right, left, op == Operator.In);
        }

        var isShared = HoldsShared(left) || HoldsShared(right);
        if (isShared && !Touch())
        {
            return false;
        }

        return Push(this.Operate(op, left, right, isAugmented));
    }

    private bool LoadItem()
    {
        var key = Pop();
        var of = Pop();
        Observer?.OnIndex(key);
        if (this.FindHook(of, "__getitem__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, [key]), ReturnAction.Push);
        }

        var isShared = IsShared(of);
        if (isShared && !Touch())
        {
            return false;
        }

        if (this.GetItem(of, key) is { IsSet: true } item)
        {
            if (isShared)
            {
                Observer?.OnRead(item);
            }

            return Push(item);
        }

        if (this.FindHook(of, "__missing__") is { IsSet: true } missing)
        {
            return Call(missing, new(of, [key]), ReturnAction.Push);
        }

        return Unwind(this.NewError("KeyError", key));
    }

    private bool StoreItem()
    {
        var key = Pop();
        var of = Pop();
        var value = Pop();
        Observer?.OnIndex(key);
        if (this.FindHook(of, value.IsSet ? "__setitem__" : "__delitem__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, value.IsSet ? [key, value] : [key]), ReturnAction.Drop);
        }

        if (!Writes(of, key, isAgain: false))
        {
            return false;
        }

        this.SetItem(of, key, value);
        return HasWritten(of, value);
    }

    private bool Unpack(int targets, int starred)
    {
        var source = Pop();
        if (this.IsLazy(source))
        {
            return CallLibrary("_collect", ReturnAction.Retry, source);
        }

        if (IsShared(source) && !Touch())
        {
            return false;
        }

        var items = this.UnpackItems(source, targets, starred);
        for (var i = items.Length - 1; i >= 0; i--)
        {
            Push(items[i]);
        }

        return true;
    }

    private bool Iterate(Value source)
    {
        if (Heap.GetKind(source) is Kind.Iterator or Kind.Generator)
        {
            return Push(source);
        }

        if (this.FindHook(source, "__iter__").IsSet)
        {
            return CallLibrary("_each", ReturnAction.Push, source);
        }

        if (Heap.GetKind(source) != Kind.List && IsShared(source) && !Touch())
        {
            return false;
        }

        return Push(this.NewIterator(source));
    }

    private bool Next(Value iterator, int end)
    {
        if (Heap.GetKind(iterator) == Kind.Generator)
        {
            return Continue(iterator, end);
        }

        if (IsShared(iterator) && !Touch())
        {
            return false;
        }

        if (this.Advance(iterator, out var item))
        {
            return Push(item);
        }

        return JumpTo(end);
    }
}
