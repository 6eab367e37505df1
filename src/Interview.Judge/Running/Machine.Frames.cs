using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.HeapField;

namespace Interview.Judge.Running;

// The stack of calls: entering, returning, yielding, and unwinding.
internal sealed partial class Machine
{
    /// <summary>CPython's recursion limit.</summary>
    private const int MaxDepth = 1000;

    /// <summary>A replay keeps dead locals in order to show them, as long as the state stays small.</summary>
    private const int MaxHeapWithDeadLocals = 10_000;

    // Cached fields of the running frame. _variables and _top are heap addresses.
    private Value _frame;
    private Code _code = null!;
    private Instruction[] _instructions = [];
    private int _next;
    private int _variables;
    private int _top;
    private int _depth;

    /// <summary>The depth at which to stop, because built-in code waits there for a result or an exception.</summary>
    private int _stopDepth;
    private Value _lastResult;
    private Value _uncaught;

    /// <summary>How a call's result is handled.</summary>
    private enum ReturnAction
    {
        Push,
        Drop,

        /// <summary>
        /// The result replaces an operand that the instruction couldn't use, and the instruction runs again.
        /// </summary>
        Retry,

        /// <summary>The result is passed to built-in code.</summary>
        PassToBuiltIn,

        /// <summary>The generator is exhausted, which ends the loop over it.</summary>
        EndLoop,
    }

    /// <summary>The calls of the running thread, innermost first.</summary>
    public IEnumerable<Position> GetCallStack()
    {
        if (!_frame.IsSet)
        {
            return [];
        }

        Save();
        return GetCallStack(_frame, lag: 1);
    }

    public IEnumerable<Position> GetCallStack(Value frame, int lag)
    {
        while (frame.IsSet)
        {
            yield return new(GetCode(frame), Math.Max(0, Heap[frame, Frame.Next].Payload - lag), frame);
            frame = Heap[frame, Frame.Caller];

            // A caller is still at its call, which is one instruction before its next one.
            lag = 1;
        }
    }

    private Code GetCode(Value frame) => (Code)Pool[Heap[frame, Frame.Code]];

    private void Resume(Value frame)
    {
        _frame = frame;
        if (frame.IsSet)
        {
            _code = GetCode(frame);
            _instructions = _code.Instructions;
            _next = Heap[frame, Frame.Next].Payload;
            _variables = frame.Payload + 1 + Frame.Count;
            _top = _variables + _code.Variables.Length + Heap[frame, Frame.Operands].Payload;
        }
    }

    private void Save()
    {
        Heap[_frame, Frame.Next] = Value.Small(_next);
        Heap[_frame, Frame.Operands] = Value.Small(_top - _variables - _code.Variables.Length);
    }

    /// <summary>Saves the running frame, and clears what no frame of the thread will read again.</summary>
    private void Suspend()
    {
        Save();
        var lag = 0;
        for (var frame = _frame; frame.IsSet; frame = Heap[frame, Frame.Caller])
        {
            ClearDeadSlots(frame, lag);
            lag = 1;
        }
    }

    private void ClearDeadSlots(Value frame, int lag)
    {
        var code = GetCode(frame);
        var slots = Heap.GetFields(frame)[Frame.Count..];
        var keepsLocals = Observer is not null && code.Author != Author.Check && Heap.Top < MaxHeapWithDeadLocals;
        var live = keepsLocals ? ulong.MaxValue : code.Live[Heap[frame, Frame.Next].Payload - lag];
        for (var i = 0; i < code.Variables.Length && i < FlowAnalysis.MaxTrackedVariables; i++)
        {
            var isLive = (live & (1UL << i)) != 0;
            if (!isLive)
            {
                slots[i] = Value.Unset;
            }
        }

        slots[(code.Variables.Length + Heap[frame, Frame.Operands].Payload)..].Clear();
        Budget.Spend(2 + (slots.Length / 8));
    }

    private bool Enter(Value frame, ReturnAction then, Value result)
    {
        if (_depth == MaxDepth)
        {
            throw this.Error("RecursionError", "maximum recursion depth exceeded");
        }

        if (_frame.IsSet)
        {
            Save();
        }

        Heap[frame, Frame.Caller] = _frame;
        Heap[frame, Frame.Then] = Value.Small((int)then);
        Heap[frame, Frame.Result] = result;
        _depth++;
        Resume(frame);
        if (_atomicDepth == 0)
        {
            _atomicAuthor = _code.Author;
        }

        if (_code.IsAtomic)
        {
            _atomicDepth++;
        }

        if (then != ReturnAction.EndLoop)
        {
            Observer?.OnEnter(_code, _cells.AsSpan(_variables, _code.Signature.Count));
        }

        return true;
    }

    /// <summary>Pops the current frame permanently and resumes the caller.</summary>
    private (ReturnAction Then, Value Result) Exit()
    {
        var then = (ReturnAction)Heap[_frame, Frame.Then].Payload;
        var result = Heap[_frame, Frame.Result];
        if (then == ReturnAction.EndLoop)
        {
            // The result is the generator, which has now ended.
            Heap[result, HeapField.Generator.Frame] = Value.Unset;
        }

        if (_code.IsAtomic)
        {
            _atomicDepth--;
        }

        _depth--;
        Resume(Heap[_frame, Frame.Caller]);
        return (then, result);
    }

    private bool Return(Value value)
    {
        var from = new Position(_code, _next - 1, _frame);
        var (then, result) = Exit();
        Observer?.OnReturn(from, value);
        return Deliver(result.Or(value), then);
    }

    private bool Deliver(Value result, ReturnAction then)
    {
        _lastResult = result;
        switch (then)
        {
            case ReturnAction.Push:
                Push(result);
                break;
            case ReturnAction.Retry:
                _next--;
                Push(result);
                break;
            case ReturnAction.EndLoop:
                _next = _instructions[_next - 1].Argument;
                break;
        }

        return true;
    }

    private bool Yield(Value value)
    {
        var frame = _frame;
        var caller = Heap[_frame, Frame.Caller];
        Push(Value.None);
        Save();
        ClearDeadSlots(frame, lag: 1);
        Heap[frame, Frame.Caller] = Value.Unset;
        _depth--;
        Resume(caller);
        return Push(value);
    }

    /// <summary>Runs a generator up to its next item.</summary>
    private bool Continue(Value generator, int end)
    {
        var frame = Heap[generator, HeapField.Generator.Frame];
        var error = Heap[generator, HeapField.Generator.Error];
        if (!frame.IsSet)
        {
            return JumpTo(end);
        }

        if (Heap[frame, Frame.Caller].IsSet)
        {
            throw this.Error("ValueError", "generator already executing");
        }

        Enter(frame, ReturnAction.EndLoop, generator);
        Heap[generator, HeapField.Generator.Error] = Value.Unset;
        if (error.IsSet)
        {
            return Unwind(error);
        }

        return true;
    }

    private bool Raise(Value error)
    {
        if (Pool.FindDefinition(error) is Class or Unavailable)
        {
            error = CallQuietly(error);
        }

        if (!this.GetClass(error).IsError)
        {
            throw this.TypeError("exceptions must derive from BaseException");
        }

        return Unwind(error);
    }

    private bool Unwind(Value error)
    {
        if (this.RecordPlace(error))
        {
            Observer?.OnRaise(error);
        }

        while (_depth > _stopDepth)
        {
            var handler = _next > 0 ? _instructions[_next - 1].Handler : -1;
            if (handler >= 0)
            {
                _next = handler;
                _top = _variables + _code.Variables.Length;
                return Push(error);
            }

            Exit();
        }

        _uncaught = error;
        return true;
    }

    private bool Fail(Value message)
    {
        Failure = new("", message == Value.None ? "" : this.Str(message), this.GetCurrentPlace());
        _halt = Halt.Failed;
        return true;
    }
}
