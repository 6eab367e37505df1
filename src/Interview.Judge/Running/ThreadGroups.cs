using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using Frame = Interview.Judge.Running.Values.HeapField.Frame;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running;

/// <summary>Groups the threads that one line starts, and verifies that <c>join</c> can't tell them apart.</summary>
/// <remarks>A thread and its Thread object both refer to the group, a tuple of the line and the group's size.</remarks>
internal static class ThreadGroups
{
    private const string Attribute = ".group";
    private const int Line = 0;
    private const int Size = 1;

    public static int GetSize(Machine machine, Value group) => machine.Heap[group, Size].Payload;

    public static void Add(Machine machine, Value thread)
    {
        if (!machine.Reductions.HasFlag(Reductions.Symmetry))
        {
            return;
        }

        var heap = machine.Heap;
        var caller = machine.GetCallStack().FirstOrDefault(call => call.Code.Module.Name != "threading");
        var canShare = machine.Reductions.HasFlag(Reductions.ThreadGroups) && caller.Code?.Author == Author.Learner;
        var line = Value.Small(canShare ? caller.Place.Line : 0);
        var existingGroup = machine.Threads.ToArray()
            .Select(other => heap[other, Thread.Group])
            .FirstOrDefault(candidate => canShare && candidate.IsSet && heap[candidate, Line] == line);
        var group = existingGroup.Or(machine.NewTuple(line, Value.Small(0)));
        heap[group, Size] = Value.Small(GetSize(machine, group) + 1);
        heap[thread, Thread.Group] = group;
        machine.SetOwn(heap[thread, Thread.Object], machine.Pool.Text(Attribute), group);
    }

    /// <summary>Disables grouping unless the running <c>join</c> is in a loop that joins the whole group.</summary>
    public static void VerifyJoin(Machine machine, Value threadObject)
    {
        var attribute = machine.Pool.Text(Attribute);
        var group = machine.GetOwn(threadObject, attribute);
        if (!group.IsSet || GetSize(machine, group) == 1)
        {
            return;
        }

        var joined = GetJoinLoopItems(machine);
        var members = 0;
        machine.Budget.Spend(joined.Length * (1L + (joined.Length / 32)));
        for (var i = 0; i < joined.Length; i++)
        {
            var isNewMember = machine.GetOwn(joined[i], attribute) == group && joined.IndexOf(joined[i]) == i;
            if (isNewMember)
            {
                members++;
            }
            else if (members > 0)
            {
                break;
            }
        }

        if (members != GetSize(machine, group) || machine.Heap[machine.Running, Thread.Group] == group)
        {
            machine.Disable(Reductions.ThreadGroups);
        }
    }

    /// <summary>The items if the caller is exactly <c>for t in items: t.join()</c>; otherwise, none.</summary>
    private static ReadOnlySpan<Value> GetJoinLoopItems(Machine machine)
    {
        var heap = machine.Heap;
        var frame = machine.CallerFrame;

        // The call of join is the sixth instruction of the loop.
        var start = heap[frame, Frame.Next].Payload - 6;
        var instructions = ((Code)machine.Pool[heap[frame, Frame.Code]]).Instructions;
        if (start < 0 || instructions.AsSpan(start) is not
            [
            { Op: Op.LoadLocal } loadIterator, { Op: Op.Next }, { Op: Op.StoreLocal } storeItem,
            { Op: Op.LoadLocal } loadItem, { Op: Op.LoadAttribute }, { Op: Op.Call }, { Op: Op.Pop },
            { Op: Op.Jump } jump, ..
            ])
        {
            return [];
        }

        var iterator = heap[frame, Frame.Count + loadIterator.Argument];
        var isJoinLoop = jump.Argument == start && storeItem.Argument == loadItem.Argument;
        if (!isJoinLoop || heap.GetKind(iterator) != Kind.Iterator || heap[iterator, HeapField.Iterator.HasName].IsSet)
        {
            return [];
        }

        var items = heap[iterator, HeapField.Iterator.Iterable];
        if (heap.GetKind(items) == Kind.List && heap[items, HeapField.Items].IsSet)
        {
            heap.MarkConstant(heap[items, HeapField.Items]);
        }

        return heap.GetKind(items) is Kind.List or Kind.Tuple ? machine.GetItems(items) : [];
    }
}
