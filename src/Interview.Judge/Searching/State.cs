using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>A state of the search: the heap between two steps, or one of the two ends of a run.</summary>
internal sealed class State(Value[] heap, Failure? failure = null)
{
    public static State Finished { get; } = new([]);

    public Value[] Heap => heap;

    /// <summary>Why the run is broken, if it is.</summary>
    public Failure? Failure => failure;
}

/// <summary>One step of one thread, and where it leads.</summary>
/// <param name="Thread">The thread's place among those that are alive.</param>
/// <param name="Choices">Which value each <c>choose</c> takes.</param>
/// <param name="Next">The state after it.</param>
internal sealed record Move(int Thread, int[] Choices, State Next);
