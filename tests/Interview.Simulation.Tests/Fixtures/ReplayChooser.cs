using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Repeats the choices of an earlier run.</summary>
/// <param name="choices">The choices, in the order of the steps.</param>
public sealed class ReplayChooser(IReadOnlyList<ushort> choices) : IChooser
{
    private int _step;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A choice isn't enabled. The message gives the one-based step and the valid choices.
    /// </exception>
    /// <exception cref="InvalidOperationException">The choices are used up.</exception>
    public int Choose(ReadOnlySpan<Candidate> candidates)
    {
        if (_step == choices.Count)
        {
            throw new InvalidOperationException($"The run to replay has only {choices.Count} steps.");
        }

        var choice = choices[_step];
        _step++;
        for (var position = 0; position < candidates.Length; position++)
        {
            if (candidates[position].Choice == choice)
            {
                return position;
            }
        }

        throw ImpossibleChoice.At(
            _step, choice, [.. candidates.ToArray().Select(candidate => (int)candidate.Choice)]);
    }
}
