using Interview.Judge.Running;
using Interview.Judge.Running.Values;
using Frame = Interview.Judge.Running.Values.HeapField.Frame;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Runs the transitions of a state: one step of any thread, and then all independent steps.</summary>
/// <remarks>
/// A transition consists of ordinary steps, so every run that the search finds is real. Every thread is tried in every
/// stored state, so a loop of independent steps can't starve the others.
/// </remarks>
internal sealed class Scheduler(Machine machine)
{
    // A transition takes no more independent steps once it reaches one of these limits.
    private const int MaxSteps = 64;
    private const int MaxHeapCells = Heap.Capacity / 16;

    private readonly Independence _independence = new(machine);
    private readonly List<(int Thread, int ChoicesSoFar)> _steps = [];

    /// <summary>The delay of the current transition.</summary>
    public Delay Delay { get; private set; }

    /// <summary>The line of the judged code that caused the delay, or 0.</summary>
    public int DelayLine { get; private set; }

    private bool HasRoom => _steps.Count < MaxSteps && machine.Heap.Top < MaxHeapCells;

    /// <summary>Yields how each transition ends, while the machine is in the state that it leads to.</summary>
    public IEnumerable<Halt> RunTransitions(ReadOnlyMemory<Value> state)
    {
        machine.Load(state.Span);
        var threads = machine.Threads.Length;
        for (var thread = 0; thread < threads; thread++)
        {
            for (int[]? script = []; script is not null; script = machine.Choices.NextScript())
            {
                var halt = RunTransition(state.Span, thread, script);
                if (halt != Halt.Blocked)
                {
                    yield return halt;
                }
            }
        }
    }

    /// <summary>The steps of the current transition, each with its own choices.</summary>
    public List<(int Thread, int[] Choices)> GetSteps()
    {
        var choices = machine.Choices.Taken;
        var starts = _steps.Select(step => step.ChoicesSoFar).Prepend(0);
        return [.. _steps.Zip(starts, (step, start) => (step.Thread, choices[start..step.ChoicesSoFar]))];
    }

    private Halt RunTransition(ReadOnlySpan<Value> state, int thread, int[] script)
    {
        Load(state, script);
        var first = machine.Threads[thread];
        var halt = Step(thread);
        if (halt != Halt.Paused || machine.Reductions == Reductions.None)
        {
            return halt;
        }

        halt = RunIndependentSteps(first, state.Length);
        if (halt == Halt.Finished && machine.Threads.Length > 1)
        {
            // The end of the check stops all other threads, so it isn't independent of them.
            Load(state, script);
            return Step(thread);
        }

        return halt;
    }

    private void Load(ReadOnlySpan<Value> state, int[] script)
    {
        machine.Load(state);
        machine.Choices.Set(script);
        _steps.Clear();
        Delay = Delay.None;
        DelayLine = 0;
    }

    private Halt RunIndependentSteps(Value active, int firstNewAddress)
    {
        var index = machine.Threads.Length - 1;
        while (index >= 0 && HasRoom)
        {
            var thread = machine.Threads[index];
            var isActiveOrNew = thread == active || thread.Payload >= firstNewAddress;
            var isIndependent = isActiveOrNew
                ? _independence.IsIndependent(thread)
                : MayWaitFor(thread, active) && _independence.IsJoining(thread);
            var halt = isIndependent ? RunWhileIndependent(thread) : Halt.Blocked;
            if (halt is Halt.Failed or Halt.Finished)
            {
                return halt;
            }

            index = halt == Halt.Blocked ? index - 1 : machine.Threads.Length - 1;
        }

        return Halt.Paused;
    }

    /// <summary>
    /// Whether a thread is in the active thread's process, or that process has ended. This saves futile attempts,
    /// because a thread rarely waits for only a part of another process.
    /// </summary>
    private bool MayWaitFor(Value thread, Value active)
    {
        var memory = machine.Heap[active, Thread.Memory];
        foreach (var other in machine.Threads)
        {
            if (machine.Heap[other, Thread.Memory] == memory)
            {
                return machine.Heap[thread, Thread.Memory] == memory;
            }
        }

        return true;
    }

    private Halt RunWhileIndependent(Value thread)
    {
        var halt = Step(machine.Threads.IndexOf(thread));
        while (halt == Halt.Paused && HasRoom && HasIndependentStep(thread))
        {
            halt = Step(machine.Threads.IndexOf(thread));
            if (halt == Halt.Blocked)
            {
                return Halt.Paused;
            }
        }

        return halt;
    }

    private bool HasIndependentStep(Value thread) =>
        machine.Threads.Contains(thread) && _independence.IsIndependent(thread);

    private Halt Step(int thread)
    {
        var frame = machine.Heap.GetFields(machine.Heap[machine.Threads[thread], Thread.Frame]);
        var next = frame[Frame.Next];
        var operands = frame[Frame.Operands];
        machine.Budget.Spend(15);
        var halt = machine.Step(thread);
        if (machine.Heap.HasChangedConstant)
        {
            var isFirstViolation = machine.Reductions.HasFlag(Reductions.ConstantContainers);
            machine.Disable(isFirstViolation ? Reductions.ConstantContainers : Reductions.ThreadGroups);
        }

        if (halt == Halt.Blocked)
        {
            // A blocked join has only changed its caller's position.
            frame[Frame.Next] = next;
            frame[Frame.Operands] = operands;
            return halt;
        }

        _steps.Add((thread, machine.Choices.Count));
        if (machine.Delay > Delay)
        {
            Delay = machine.Delay;
            DelayLine = machine.DelayLine;
        }

        return halt;
    }
}
