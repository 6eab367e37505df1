using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>A search state: the heap between two steps, or a run's successful or failed end.</summary>
internal sealed class State(Value[] heap, PythonError? failure = null)
{
    public static State Finished { get; } = new([]);

    public Value[] Heap => heap;

    /// <summary>Why the run is broken, if it is.</summary>
    public PythonError? Failure => failure;
}

/// <summary>One step of one thread, and where it leads.</summary>
/// <param name="Thread">The thread's index among the live threads.</param>
/// <param name="Choices">Which value each <c>choose</c> takes.</param>
/// <param name="Next">The state after it.</param>
internal sealed record Move(int Thread, int[] Choices, State Next);
