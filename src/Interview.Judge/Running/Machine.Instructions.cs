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
                _next = _next - 1;
                _top = top;
                _halt = Halt.Paused;
            }
        }
    }

    private bool Execute(in Instruction i) => i.Op switch
    {
        Op.Constant => Push(new(i.Argument)),
        Op.Pop => --_top > 0,
        Op.Copy => Push(_cells[_top - i.Argument]),
        Op.Sink => Sink(i.Argument),
        Op.LoadLocal =>
            Push(_cells[_variables + i.Argument] is { IsSet: true } value ? value : LoadUnbound(i.Argument)),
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
        Op.Call => Call(
            Pop(i.Argument + 1)[0], new(default, Popped(1, i.Argument), _code.Keywords[i.Extra]), ReturnAction.Push),
        Op.Apply => Apply(),
        Op.MakeFunction => MakeFunction((Code)Pool[new(i.Argument)]),
        Op.MakeClass => MakeClass(),
        Op.Return => Return(Pop()),
        Op.Yield => Yield(Pop()),
        Op.Raise => Raise(Pop()),
        Op.Matches => Push(this.IsSubclass(this.GetClass(Pop(2)[0]), Popped(1, 1)[0])),
        _ => Fail(Pop()),
    };

    private bool Push(Value value)
    {
        _cells[_top++] = value;
        return true;
    }

    private Value Pop() => _cells[--_top];

    /// <summary>Pops operands and returns them oldest first. The span is valid until the next push.</summary>
    private Span<Value> Pop(int count) => _cells.AsSpan(_top -= count, count);

    private Span<Value> Popped(int skip, int count) => _cells.AsSpan(_top + skip, count);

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
            Observer?.OnTest(truth == (instruction.Extra == (int)TestNarration.AsItIs));
        }

        return truth != (instruction.Op == Op.JumpIfTrue) || JumpTo(instruction.Argument);
    }

    private bool Binary(Operator op, bool isAugmented)
    {
        var right = Pop();
        var left = Pop();
        if (op is Operator.Is or Operator.IsNot)
        {
            return Push(left == right == (op == Operator.Is));
        }

        if (op is Operator.In or Operator.NotIn && (this.IsLazy(right) || this.FindHook(right, "__contains__").IsSet))
        {
            return CallLibrary("_contains", ReturnAction.Push, right, left, op == Operator.In);
        }

        return (!(HoldsShared(left) || HoldsShared(right)) || Touch())
            && Push(this.Operate(op, left, right, isAugmented));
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
            return (!isShared || HasRead(item)) && Push(item);
        }

        return this.FindHook(of, "__missing__") is { IsSet: true } missing
            ? Call(missing, new(of, [key]), ReturnAction.Push)
            : Unwind(this.NewError("KeyError", key));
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
        items.AsSpan().Reverse();
        return Array.TrueForAll(items, Push);
    }

    private bool Iterate(Value source)
    {
        if (Heap.GetKind(source) is Kind.Iterator or Kind.Generator)
        {
            return Push(source);
        }

        return this.FindHook(source, "__iter__").IsSet
            ? CallLibrary("_each", ReturnAction.Push, source)
            : (Heap.GetKind(source) == Kind.List || !IsShared(source) || Touch()) && Push(this.NewIterator(source));
    }

    private bool Next(Value iterator, int end)
    {
        if (Heap.GetKind(iterator) == Kind.Generator)
        {
            return Continue(iterator, end);
        }

        return (!IsShared(iterator) || Touch()) && (this.Advance(iterator, out var item) ? Push(item) : JumpTo(end));
    }
}
