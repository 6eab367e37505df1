using Interview.Data.Mocks;

namespace Interview.Web.Study.Speaking;

/// <summary>Keeps a short mock's time. Nothing happens when it runs out.</summary>
internal static class ShortInterviewTiming
{
    public static readonly TimeSpan Duration = TimeSpan.FromMinutes(10);

    /// <summary>Records when the latest answer was given, and how long it took.</summary>
    /// <param name="openedAt">When the page was opened, which is when the first question was asked.</param>
    public static ShortInterview TimeLastAnswer(ShortInterview interview, DateTimeOffset? openedAt, DateTimeOffset now)
    {
        var answers = interview.Answers;
        var askedAt = answers.Length > 1 ? answers[^2].At : openedAt;
        var timed = answers[^1] with { At = now, Took = Measure(askedAt, now) };
        return interview with { Answers = answers.SetItem(answers.Length - 1, timed) };
    }

    /// <summary>The time that's left, which is negative in overtime.</summary>
    public static TimeSpan GetRemaining(ShortInterview interview, DateTimeOffset now)
    {
        var current = Measure(interview.Answers.LastOrDefault()?.At, now) ?? TimeSpan.Zero;
        return Duration - Sum(interview) - current;
    }

    /// <summary>The time that all answers took, or null if one of them wasn't timed.</summary>
    public static TimeSpan? FindTotal(ShortInterview interview) =>
        interview.Answers.All(answer => answer.Took is not null) ? Sum(interview) : null;

    private static TimeSpan Sum(ShortInterview interview) =>
        TimeSpan.FromTicks(interview.Answers.Sum(answer => answer.Took?.Ticks ?? 0));

    private static TimeSpan? Measure(DateTimeOffset? askedAt, DateTimeOffset now)
    {
        var took = now - askedAt;

        // One answer that outlasts a whole interview means that the learner was away.
        if (took < TimeSpan.Zero || took > Duration)
        {
            return null;
        }

        return took;
    }
}
