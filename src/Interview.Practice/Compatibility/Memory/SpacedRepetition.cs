using System.ComponentModel;

namespace Interview.Practice.Memory;

public sealed partial class SpacedRepetition
{
    /// <summary>
    /// Applies a review and returns the new memory state. Superseded by the app's <c>ReviewByDays</c>, which isn't
    /// public.
    /// </summary>
    /// <param name="before">The state before it; null for the first.</param>
    /// <param name="recall">How well it was remembered.</param>
    /// <param name="at">The review time. If the clock moved backward, the elapsed time is zero.</param>
    /// <param name="fuzzSeed">
    /// A per-item seed that jitters the due date to spread out items learned together, or null for the exact date.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The recall is unknown, or the next review would be after the year 9999.
    /// </exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public MemoryState Review(MemoryState? before, Recall recall, DateTimeOffset at, ulong? fuzzSeed = null)
    {
        var step = LearningStep.After(before?.Phase ?? LearningPhase.Learning, before?.Step ?? 0, recall);
        var elapsedDays = before is null ? 0 : WholeDays(before, at);
        var (stability, difficulty) = Next(before, recall, elapsedDays);
        if (step is { } next)
        {
            return new MemoryState(stability, difficulty, next.Phase, next.Index, at, at + next.Wait);
        }

        var intervalDays = GetIntervalDays(stability);
        if (fuzzSeed is { } seed)
        {
            intervalDays = Fuzz(intervalDays, seed, (ulong)at.UtcTicks);
        }

        return new MemoryState(stability, difficulty, LearningPhase.Review, Step: 0, at, at.AddDays(intervalDays));
    }

    /// <summary>
    /// Moves an interval at random by up to one day, plus 15% of its days from 2.5 to 7, 10% of those from 7 to 20, and
    /// 5% of the rest.
    /// </summary>
    private static int Fuzz(int days, ulong seed, ulong number)
    {
        if (days < 2.5)
        {
            return days;
        }

        var daysUpTo7 = Math.Min(days, 7) - 2.5;
        var daysUpTo20 = Math.Max(0, Math.Min(days, 20) - 7);
        var daysBeyond20 = Math.Max(0, days - 20);
        var maxFuzz = 1 + (0.15 * daysUpTo7) + (0.10 * daysUpTo20) + (0.05 * daysBeyond20);
        var from = Math.Max(2, Round(days - maxFuzz));
        var to = Round(days + maxFuzz);
        return from + SeededRandom.Below(to - from + 1, seed, number);
    }
}
