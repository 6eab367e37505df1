using Interview.Judge.Running;
using Interview.Judge.Running.Values;
using Interview.Simulation.Kernel;

namespace Interview.Judge.Searching;

/// <summary>
/// Samples runs when there are too many states to search. The newest runnable thread goes first, and threads are
/// occasionally delayed, using a fixed seed. It can find failures but can't prove correctness.
/// </summary>
/// <remarks>M. Emmi, S. Qadeer, Z. Rakamarić, "Delay-Bounded Scheduling", POPL 2011, with randomized delays.</remarks>
internal sealed class Sampler(Machine machine, PythonSystem system)
{
    private const int StepsPerDelay = 30;
    private const int MaxChoices = 8;

    /// <summary>The share of the budget at which to stop.</summary>
    private const double MaxBudgetUsed = 0.97;

    private readonly Xoshiro256 _random = new(seed: 1);

    /// <summary>A run's step limit. It doubles when reached, because many failures show only at a run's end.</summary>
    private int _maxSteps = 400;

    /// <summary>The moves of a broken run, or null if none turned up.</summary>
    public List<Move>? FindBrokenRun()
    {
        while (machine.Budget.Used < MaxBudgetUsed)
        {
            try
            {
                if (Run() is [.., { Next.Failure: not null }] moves)
                {
                    return moves;
                }
            }
            catch (RestartException)
            {
                // The next run has the step that this one lacked.
            }
        }

        return null;
    }

    private List<Move> Run()
    {
        var state = system.Initial;
        var moves = new List<Move>();
        var delayed = new List<int>();
        while (state.Heap.Length > 0 && moves.Count < _maxSteps && machine.Budget.Used < MaxBudgetUsed)
        {
            machine.Load(state.Heap);

            // Threads that were never delayed go first, and then the others in the order of their latest delays.
            var newestFirst = machine.Threads.ToArray()
                .Select((thread, at) => (At: at, Number: machine.Heap[thread, HeapField.Thread.Number].Payload))
                .Reverse();
            var order = newestFirst.OrderBy(thread => delayed.LastIndexOf(thread.Number)).ToList();
            int[] script = [.. Enumerable.Range(0, MaxChoices).Select(_ => _random.Below(int.MaxValue))];
            machine.Budget.Spend(200);
            var (number, move) = order.Select(thread => (thread.Number, Move: system.Try(state, thread.At, script)))
                .FirstOrDefault(attempt => attempt.Move is not null);
            if (move is null)
            {
                break;
            }

            if (_random.Below(StepsPerDelay) == 0)
            {
                delayed.Add(number);
            }

            // The replay recomputes the heaps, so a long run needs little memory.
            moves.Add(move with { Next = new([], move.Next.Failure) });
            state = move.Next;
        }

        if (moves.Count == _maxSteps)
        {
            _maxSteps *= 2;
        }

        return moves;
    }
}
