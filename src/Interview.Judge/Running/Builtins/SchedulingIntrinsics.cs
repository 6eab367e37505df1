using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running.Builtins;

/// <summary>The functions through which the library waits, identifies threads, and declares reductions.</summary>
internal static class SchedulingIntrinsics
{
    private const Reductions Anonymity = Reductions.Symmetry | Reductions.Completions | Reductions.Submissions;

    public static void Define(Natives intrinsics) => intrinsics
        .AddOpaque("vm_wait(reason, timeout=)", (m, a) => Wait(m, a[0], a[1]))
        .AddCommand("vm_sleep(seconds)", (m, a) =>
            m.RecordDelay(Delay.Sleep, m.ToDouble(a[0]), m.Pool.Text("a long sleep to end")))
        .AddOpaque("vm_clock()", (m, _) => m.Clock.Read())
        .AddOpaque("vm_me()", (m, _) => m.Heap[IdentifyRunning(m), Thread.Number])
        .AddOpaque("vm_thread(new=)", (m, a) => GetOrSetThreadObject(m, a[0]))

        // Unlike vm_me, this preserves symmetry. Store it only in _holder, _creator, or _sleepers.
        .AddOpaque("vm_owner()", (m, _) => m.Heap[m.Running, Thread.Number])
        .AddOpaque("vm_threads()", (m, _) => ListThreads(m))
        .AddOpaque("vm_alive(thread)", (m, a) => m.GetItems(ListThreads(m)).Contains(a[0]))
        .AddOpaque("vm_join(thread)", (m, a) => Join(m, a[0]))
        .AddOpaque("vm_unused_name(prefix)", (m, a) => FindUnusedName(m, m.Str(a[0])))
        .AddCommand("vm_disable(reductions)", (m, a) => m.Disable(Enum.Parse<Reductions>(m.ToText(a[0]))))
        .AddCommand("vm_independent(reduction, *functions)", DeclareIndependent);

    /// <summary>Blocks, or times out and returns false. It always comes before the step's first write.</summary>
    private static Value Wait(Machine machine, Value reason, Value timeout)
    {
        if (timeout.IsGiven)
        {
            machine.RecordDelay(Delay.Timeout, machine.ToDouble(timeout), reason);
        }
        else
        {
            machine.Block(reason);
        }

        return false;
    }

    private static Value IdentifyRunning(Machine machine)
    {
        if (machine.Running != machine.Threads[0])
        {
            machine.Disable(Anonymity);
        }

        return machine.Running;
    }

    private static Value GetOrSetThreadObject(Machine machine, Value replacement)
    {
        var thread = IdentifyRunning(machine);
        if (replacement.IsSet)
        {
            machine.Heap[thread, Thread.Object] = replacement;
        }

        return machine.Heap[thread, Thread.Object];
    }

    private static Value ListThreads(Machine machine)
    {
        machine.Disable(Anonymity | Reductions.Starts);
        return machine.NewList([.. machine.Threads.ToArray().Select(thread => machine.Heap[thread, Thread.Object])]);
    }

    /// <summary>Whether the caller of <c>join</c> has to wait.</summary>
    private static bool Join(Machine machine, Value threadObject)
    {
        ThreadGroups.VerifyJoin(machine, threadObject);
        foreach (var thread in machine.Threads)
        {
            if (machine.Heap[thread, Thread.Object] == threadObject)
            {
                return true;
            }
        }

        return false;
    }

    private static Value FindUnusedName(Machine machine, string prefix)
    {
        var attribute = machine.Pool.Text("name");
        var names = Array.ConvertAll(
            machine.Threads.ToArray(), thread => machine.GetOwn(machine.Heap[thread, Thread.Object], attribute));
        return Enumerable.Range(1, names.Length + 1)
            .Select(number => machine.Pool.Text($"{prefix} {number}"))
            .First(name => !names.Contains(name));
    }

    private static void DeclareIndependent(Machine machine, Value[] arguments)
    {
        foreach (var function in machine.Materialize(arguments[1]))
        {
            machine.FindFunctionCode(function)!.Reduction = Enum.Parse<Reductions>(machine.ToText(arguments[0]));
        }
    }
}
