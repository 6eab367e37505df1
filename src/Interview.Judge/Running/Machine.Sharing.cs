using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running;

// Where steps end. A step is one operation that other threads can notice, and the private work up to the next one.
// Three kinds of access aren't steps, since no thread can tell when they happen: those to an object that was made
// since the last visible operation, the successful read of a name that is only assigned once, and all accesses
// while only one thread is alive.
internal sealed partial class Machine
{
    /// <summary>The maximum loop iterations per step, so that the search can detect infinite loops.</summary>
    private const int MaxIterationsPerStep = 256;

    private readonly bool _mergesSteps;
    private readonly HashSet<int> _reassigned = [];

    /// <summary>Whether this step has had its visible operation.</summary>
    private bool _hasMoved;

    /// <summary>The heap address at which objects that no other thread can reach begin.</summary>
    private int _privateHeapStart;

    /// <summary>The number of atomic calls in progress.</summary>
    private int _atomicDepth;

    /// <summary>The author of the outermost atomic call.</summary>
    private Author _atomicAuthor;

    private int _loopIterations;

    public bool IsAtomic => _atomicDepth > 0;

    /// <summary>Whether code can tell when a thread ends without waiting for it; only then is that a step.</summary>
    public bool SeesThreadsEnd { get; set; }

    /// <summary>Whether code can observe when a pool starts a task. Only then is that a step.</summary>
    public bool SeesTasksBegin { get; set; }

    /// <summary>Records names that are assigned more than once. Omitting one only makes the search restart.</summary>
    public void ExpectReassigned(IEnumerable<Value> names) => _reassigned.UnionWith(names.Select(name => name.Bits));

    /// <summary>
    /// Called before an operation that other threads can observe. Returns false if it must wait for the next step.
    /// </summary>
    private bool Touch(bool isCall = false)
    {
        _privateHeapStart = Heap.Top;
        if (_atomicDepth > 0 || (!isCall && Heap[Running, Thread.IsProcess].IsSet))
        {
            return true;
        }

        var endsStep = _hasMoved && (isCall || !_mergesSteps || Threads.Length > 1);
        _hasMoved = true;
        return !endsStep;
    }

    private bool IsPrivate(Value owner) =>
        owner.Tag == Tag.Object && owner.Payload >= _privateHeapStart && _mergesSteps;

    /// <summary>Determines whether another thread can change a value's contents.</summary>
    private bool IsShared(Value value) => Heap.GetKind(value) switch
    {
        Kind.List or Kind.Deque or Kind.Dict or Kind.Set => !IsPrivate(value),
        Kind.View => IsShared(Heap[value, HeapField.View.Dict]),
        Kind.Iterator => IsShared(Heap[value, HeapField.Iterator.Iterable])
            || (Heap[value, HeapField.Iterator.HasName].IsSet && !IsPrivate(value)),
        Kind.Instance => Array.Exists(
            this.GetClass(value).Order, static each => each is { HasOperators: true, Author: not Author.Library }),
        _ => false,
    };

    /// <summary>Determines whether an operand is shared, or is a tuple that contains a shared item.</summary>
    private bool HoldsShared(Value value)
    {
        if (Heap.GetKind(value) != Kind.Tuple)
        {
            return IsShared(value);
        }

        foreach (var item in Heap.GetFields(value))
        {
            if (IsShared(item))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Determines whether a built-in function's arguments expose shared data, including through a function that it may
    /// call.
    /// </summary>
    private bool AnyShared(ReadOnlySpan<Value> arguments, int rest)
    {
        for (var i = 0; i < arguments.Length; i++)
        {
            var argument = arguments[i];
            var isShared = i == rest ? HoldsShared(argument) : IsShared(argument);
            if (isShared || Heap.GetKind(argument) == Kind.Method || FindFunctionCode(argument) is not null)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Called before reading an attribute or variable that has the given value.</summary>
    private bool Reads(Value owner, Value name, Value value)
    {
        if (_mergesSteps && (IsPrivate(owner) || IsAssignedOnce(name, value)))
        {
            return true;
        }

        if (!Touch())
        {
            return false;
        }

        Observer?.OnRead(value);
        return true;
    }

    private bool IsAssignedOnce(Value name, Value value) => value.IsSet && !IsReassigned(name);

    /// <summary>Called before writing an attribute or variable.</summary>
    private bool Writes(Value owner, Value name, bool isAgain)
    {
        if (IsPrivate(owner))
        {
            return true;
        }

        RequireOwnStep();
        if (isAgain && !IsLoading && !IsReassigned(name))
        {
            _reassigned.Add(name.Bits);
            throw new RestartException();
        }

        return Touch();
    }

    private bool HasWritten(Value owner, Value value)
    {
        if (!IsPrivate(owner))
        {
            Observer?.OnWrite(value);
        }

        return true;
    }

    /// <summary>
    /// Keeps judged code from doing its work inside a built-in call, where no other thread would run.
    /// </summary>
    private void RequireOwnStep()
    {
        var isInsideBuiltIn = _atomicDepth > 0 && _atomicAuthor == Author.Library;
        if (isInsideBuiltIn && _code.Author == Author.Learner && !IsLoading)
        {
            throw new UnsupportedException(
                "The judge runs a `key` function or a method like `__eq__` as one step, so it can't change shared "
                + "data or call a service. Do that before or after.");
        }
    }

    private bool JumpTo(int target)
    {
        var repeatsLoop = target < _next;
        if (repeatsLoop && _atomicDepth == 0)
        {
            _loopIterations++;
            if (_loopIterations > MaxIterationsPerStep || Heap.Top > Heap.Capacity / 2)
            {
                _halt = Halt.Paused;
            }
        }

        _next = target;
        return true;
    }
}
