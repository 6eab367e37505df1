using System.Globalization;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>
/// A randomized priority scheduler (PCT): runs the highest-priority process, lowering its priority at a few random
/// steps.
/// </summary>
/// <remarks>
/// S. Burckhardt, P. Kothari, M. Musuvathi, S. Nagarakatte, "A Randomized Scheduler with Probabilistic Guarantees of
/// Finding Bugs", ASPLOS 2010. With n processes and k steps, a bug that needs d orderings of steps is found by one run
/// with a probability of at least 1 / (n k^(d-1)).
/// If a process has several enabled actions, the first is taken. A system with choices other than scheduling should
/// assign each alternative to its own process.
/// </remarks>
public sealed class PriorityChooser : IChooser
{
    private readonly int[] _priorities;
    private readonly int[] _changeSteps;
    private int _step;

    /// <summary>Creates a scheduler with random priorities and priority change points.</summary>
    /// <param name="seed">The random seed.</param>
    /// <param name="processes">The number of processes, indexed from 0; at least 1.</param>
    /// <param name="steps">The maximum steps per run; at least 1.</param>
    /// <param name="depth">The target bug depth d; at least 1. Priorities change d - 1 times.</param>
    /// <exception cref="ArgumentOutOfRangeException">A count is less than 1.</exception>
    public PriorityChooser(ulong seed, int processes, int steps, int depth)
    {
        CheckPositive(processes, nameof(processes));
        CheckPositive(steps, nameof(steps));
        CheckPositive(depth, nameof(depth));
        var random = new Xoshiro256(seed);
        _priorities = [.. Enumerable.Range(depth, processes)];
        random.Shuffle<int>(_priorities);
        _changeSteps = new int[depth - 1];
        for (var change = 0; change < _changeSteps.Length; change++)
        {
            _changeSteps[change] = 1 + random.Below(steps);
        }
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">A candidate's process index is out of range.</exception>
    public int Choose(ReadOnlySpan<Candidate> candidates)
    {
        _step++;
        var chosen = 0;
        for (var position = 1; position < candidates.Length; position++)
        {
            if (PriorityOf(candidates[position]) > PriorityOf(candidates[chosen]))
            {
                chosen = position;
            }
        }

        // Each change assigns a distinct priority below all of the initial ones.
        for (var change = 0; change < _changeSteps.Length; change++)
        {
            if (_changeSteps[change] == _step)
            {
                _priorities[candidates[chosen].Process] = change;
            }
        }

        return chosen;
    }

    private static void CheckPositive(int value, string name)
    {
        if (value < 1)
        {
            throw new ArgumentOutOfRangeException(name, value, "Must be at least 1.");
        }
    }

    private int PriorityOf(Candidate candidate)
    {
        if (candidate.Process < 0 || candidate.Process >= _priorities.Length)
        {
            throw new ArgumentException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Process {candidate.Process} can act; processes must be from 0 to {_priorities.Length - 1}."),
                nameof(candidate));
        }

        return _priorities[candidate.Process];
    }
}
