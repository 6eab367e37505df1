using System.ComponentModel;
using Interview.Practice.Memory;

namespace Interview.Practice.Learning;

public sealed partial record SkillRecord
{
    /// <summary>
    /// Whether it is time for the next review. Superseded by the app's <c>TopicEstimates</c>, which isn't public.
    /// </summary>
    /// <param name="now">The current time.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool IsDue(DateTimeOffset now) => Memory is { } memory && now >= DueFrom(memory);

    /// <summary>
    /// Returns the expected current score: the last score times the recall probability. Superseded by the app's
    /// <c>TopicEstimates</c>, which isn't public.
    /// </summary>
    /// <param name="schedule">The learner's schedule.</param>
    /// <param name="now">The current time.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public double Known(SpacedRepetition schedule, DateTimeOffset now)
    {
        var recallChance = Memory is null ? 1 : schedule.Retrievability(Memory, now);
        return LastScore * recallChance;
    }

    private static DateTimeOffset DueFrom(MemoryState memory)
    {
        var interval = memory.DueAt - memory.LastReviewAt;
        return interval > Early ? memory.DueAt - Early : memory.DueAt;
    }
}
