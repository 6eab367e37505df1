using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>The order of the judged code's sets. Python promises none, so the judge tries two.</summary>
internal sealed class SetOrder(Machine machine)
{
    /// <summary>Whether the newest item comes first. Otherwise, sortable items are sorted.</summary>
    public bool IsNewestFirst { get; set; }

    /// <summary>Whether the judged code has iterated over a set of several items.</summary>
    public bool WasObserved { get; private set; }

    /// <summary>Determines whether a new item goes to the front of a set.</summary>
    /// <remarks>The numbers 0 to 7 stay sorted, because each has its own slot in CPython's smallest table.</remarks>
    public bool InsertsAtFront(Value item) =>
        IsNewestFirst && item is not { Tag: Tag.SmallInt, Payload: >= 0 and < 8 }
        && machine.GetAuthor() == Author.Learner;

    public void OnIterate(Value iterable)
    {
        if (!WasObserved && machine.Heap.GetKind(iterable) == Kind.Set && machine.GetLength(iterable) > 1)
        {
            WasObserved = machine.GetAuthor() == Author.Learner;
        }
    }
}
