using Interview.Judge.Running;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Finds out whether other threads can reach an object in the current state.</summary>
internal sealed class EscapeAnalysis(Machine machine)
{
    private readonly ObjectQueue _reached = new();

    /// <summary>Whether every path to the object starts in the thread's own frames.</summary>
    public bool IsLocal(Value thread, Value target)
    {
        var heap = machine.Heap;
        _reached.Reset(heap);

        // The thread's record counts as visited, which keeps the traversal out of its frames.
        _reached.Add(thread);
        _reached.Add(heap[thread, Thread.Object]);
        _reached.Add(heap[thread, Thread.Memory]);
        _reached.Add(Heap.Root);
        for (var i = 1; i < _reached.Count; i++)
        {
            if (_reached[i] == target)
            {
                return false;
            }

            var fields = heap.GetFields(_reached[i]);
            machine.Budget.Spend(1 + (fields.Length / 8));
            foreach (var field in fields)
            {
                if (field.Tag == Tag.Object)
                {
                    _reached.Add(field);
                }
            }
        }

        return true;
    }
}
