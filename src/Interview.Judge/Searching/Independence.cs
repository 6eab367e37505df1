using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using Frame = Interview.Judge.Running.Values.HeapField.Frame;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Decides whether a thread's next step can go ahead of all other threads without losing an outcome.</summary>
/// <remarks>
/// Such a step is a left mover: R. Lipton, "Reduction: A Method of Proving Properties of Parallel Programs", 1975. A
/// thread pauses right before its next step's only visible operation, so that one instruction decides.
/// </remarks>
internal sealed class Independence(Machine machine)
{
    private readonly Heap _heap = machine.Heap;
    private readonly EscapeAnalysis _escapes = new(machine);

    /// <summary>
    /// Whether the thread waits for a thread, a future, or a pool. Once such a wait can end, no step blocks it again.
    /// </summary>
    public bool IsJoining(Value thread) =>
        IsOn(Reductions.Joins)
        && GetPending(thread, out var operands) is { Op: Op.Call } call
        && GetCallee(operands[^(call.Argument + 1)], out _) is Code { Reduction: Reductions.Joins };

    public bool IsIndependent(Value thread) => GetPending(thread, out var operands) switch
    {
        { Op: Op.Call } call => IsIndependentCall(thread, operands[^(call.Argument + 1)..]),
        { Op: Op.Iterate or Op.Unpack or Op.JumpIfTrue or Op.JumpIfFalse } => CanRead(thread, operands[^1]),
        { Op: Op.Next } =>
            IsLoopIterator(operands[^1]) && CanRead(thread, _heap[operands[^1], HeapField.Iterator.Iterable]),
        { Op: Op.LoadItem } => HasSimpleKeys(operands[^2], operands[^1]) && CanRead(thread, operands[^2]),
        { Op: Op.StoreItem } => HasSimpleKeys(operands[^2], operands[^1]) && CanWrite(thread, operands[^2]),
        _ => false,
    };

    private bool IsOn(Reductions reduction) => (machine.Reductions & reduction) != Reductions.None;

    /// <summary>The next instruction, or null for a process, whose step can access shared data many times.</summary>
    private Instruction? GetPending(Value thread, out ReadOnlySpan<Value> operands)
    {
        var frame = _heap.GetFields(_heap[thread, Thread.Frame]);
        var code = (Code)machine.Pool[frame[Frame.Code]];
        operands = frame.Slice(Frame.Count + code.Variables.Length, frame[Frame.Operands].Payload);
        var instruction = code.Instructions[frame[Frame.Next].Payload];
        return _heap[thread, Thread.IsProcess].IsSet ? null : instruction;
    }

    private Definition? GetCallee(Value function, out Value receiver)
    {
        receiver = Value.Unset;
        if (_heap.GetKind(function) == Kind.Method)
        {
            receiver = _heap[function, HeapField.Method.Self];
            function = _heap[function, HeapField.Method.Function];
        }

        return machine.FindFunctionCode(function) ?? machine.Pool.FindDefinition(function);
    }

    /// <summary>Whether a call, given as the function followed by its arguments, is independent.</summary>
    private bool IsIndependentCall(Value thread, ReadOnlySpan<Value> call) =>
        GetCallee(call[0], out var receiver) switch
        {
            Code code when !IsOn(code.Reduction) => false,

            // The argument says whether it's a process, which can access shared data as it starts.
            Code { Reduction: Reductions.Starts } =>
                call[^1] == Value.False && receiver.IsSet && _escapes.IsLocal(thread, receiver),
            Code { Reduction: Reductions.Sleeps } =>
                call[^1].Tag is Tag.SmallInt or Tag.Float && machine.ToDouble(call[^1]) < Machine.LongDelaySeconds,
            Code => true,
            Native { Name: "append" } => CanWrite(thread, receiver),
            Native { Name: "len" } => CanRead(thread, call[^1]),
            Native { Name: "min" or "max" or "sum" or "sorted" } or Class { Name: "list" or "tuple", Body: null } =>
                call is [_, var items] && CanWrite(thread, items) && AreImmutable(machine.GetItems(items), depth: 2),
            _ => false,
        };

    private bool AreImmutable(ReadOnlySpan<Value> values, int depth)
    {
        machine.Budget.Spend(values.Length);
        foreach (var value in values)
        {
            var isTuple = depth > 0 && _heap.GetKind(value) == Kind.Tuple;
            var isImmutable = isTuple ? AreImmutable(_heap.GetFields(value), depth - 1) : value.Tag != Tag.Object;
            if (!isImmutable)
            {
                return false;
            }
        }

        return true;
    }

    private bool IsLoopIterator(Value value) =>
        _heap.GetKind(value) == Kind.Iterator && !_heap[value, HeapField.Iterator.HasName].IsSet;

    private bool IsBuiltInContainer(Value value) =>
        _heap.GetKind(value) is Kind.List or Kind.Deque or Kind.Dict or Kind.Set
        && machine.GetClass(value).Body is null;

    /// <summary>Whether a lookup runs no <c>__eq__</c>, which could read anything.</summary>
    private bool HasSimpleKeys(Value container, Value key)
    {
        var entries = _heap.GetKind(container) == Kind.Dict ? machine.GetItems(container) : [];
        machine.Budget.Spend(entries.Length / 16);
        for (var i = 0; i < entries.Length; i += 2)
        {
            if (entries[i].Tag == Tag.Object)
            {
                return false;
            }
        }

        return key.Tag != Tag.Object;
    }

    private bool CanWrite(Value thread, Value container) =>
        IsOn(Reductions.LocalContainers) && IsBuiltInContainer(container) && _escapes.IsLocal(thread, container);

    /// <summary>Whether reading a container is independent. This may mark a container of objects as constant.</summary>
    private bool CanRead(Value thread, Value container)
    {
        if (!IsBuiltInContainer(container))
        {
            return false;
        }

        var items = _heap[container, HeapField.Items];
        if (_heap.IsConstant(items) || CanWrite(thread, container))
        {
            return true;
        }

        var holdsObjects = _heap.GetFields(items) is [.., var last] && _heap.GetKind(last) == Kind.Instance;
        if (holdsObjects && IsOn(Reductions.ConstantContainers))
        {
            _heap.MarkConstant(items);
        }

        return _heap.IsConstant(items);
    }
}
