using System.Globalization;

namespace Interview.Benchmarks.Circuits;

/// <summary>Tracks what a quiz's screen shows, from its render batches.</summary>
internal sealed class QuestionScreen
{
    /// <summary>The number of checked tries at the current question.</summary>
    public int Tries { get; private set; }

    public bool IsRevealed { get; private set; }

    /// <summary>Whether an option is selected, and hasn't been checked.</summary>
    public bool HasSelection { get; set; }

    /// <summary>How many times a component has been rendered.</summary>
    public int Renders { get; private set; }

    /// <summary>How often a wrong answer was shown with its run.</summary>
    public int MissesWithRun { get; private set; }

    /// <summary>Applies the changes in a render batch.</summary>
    public void Follow(RenderBatch batch)
    {
        Renders += batch.ComponentCount;
        if (batch.FindAttribute("data-step")?.Split(' ') is not [var tries, var isRevealed, ..])
        {
            return;
        }

        Tries = int.Parse(tries, CultureInfo.InvariantCulture);
        IsRevealed = bool.Parse(isRevealed);

        // Only a miss leaves the question open for another try.
        if (Tries > 0 && !IsRevealed && batch.Contains("<scenario-widget"u8))
        {
            MissesWithRun++;
        }
    }
}
