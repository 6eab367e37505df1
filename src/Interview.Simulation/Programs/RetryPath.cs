using System.Collections.Immutable;

namespace Interview.Simulation.Programs;

/// <summary>Finds the statements that a failed compare-and-set repeats.</summary>
internal static class RetryPath
{
    /// <summary>Returns the statements to repeat before a failed compare-and-set is retried.</summary>
    public static ImmutableArray<Statement> Find(ThreadProgram thread, CompareAndSet swap)
    {
        var all = thread.Steps.SelectMany(step => step.Statements).ToImmutableArray();
        var end = IndexOf(all, swap);
        return all[GetStart(all, end, swap)..end];
    }

    /// <summary>Returns the location of the read that a failed compare-and-set retries from.</summary>
    public static (int Step, int Statement) GetPlace(ThreadProgram thread, CompareAndSet swap)
    {
        var all = thread.Steps.SelectMany(step => step.Statements).ToImmutableArray();
        var start = GetStart(all, IndexOf(all, swap), swap);
        var step = 0;
        while (start >= thread.Steps[step].Statements.Length)
        {
            start -= thread.Steps[step].Statements.Length;
            step++;
        }

        return (step, start);
    }

    /// <summary>Finds a statement by reference, because equal statements can appear twice in a thread.</summary>
    private static int IndexOf(ImmutableArray<Statement> all, CompareAndSet swap)
    {
        var index = 0;
        while (!ReferenceEquals(all[index], swap))
        {
            index++;
        }

        return index;
    }

    private static int GetStart(ImmutableArray<Statement> all, int end, CompareAndSet swap)
    {
        if (swap.Resends)
        {
            return end;
        }

        // Go back to the nearest read into the local that holds the expected value.
        var start = end;
        do
        {
            start--;
        }
        while (all[start] is not (Read or LockingRead) || all[start].Target != swap.Expected);

        return start;
    }
}
