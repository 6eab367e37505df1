namespace Interview.Practice.Partners;

/// <summary>Two people who could meet.</summary>
/// <param name="Seeker">For whom it was found.</param>
/// <param name="Partner">The other one.</param>
/// <param name="Slot">When.</param>
internal sealed record Offer(Seeker Seeker, Seeker Partner, Slot Slot)
{
    /// <summary>The last time at which both could start.</summary>
    public DateTimeOffset LastStart { get; init; } = Slot.Start;

    /// <summary>How many levels they're apart.</summary>
    public int Gap => Math.Abs(Seeker.Level - Partner.Level);

    /// <summary>Less is better: the nearest level, the longer rounds, the earliest time, the longer wait.</summary>
    public (int, int, DateTimeOffset, DateTimeOffset) Rank => (Gap, -Slot.Minutes, Slot.Start, Partner.Since);

    /// <summary>Whether the app makes it by itself: people of different levels first wait for their own.</summary>
    public bool IsDue(DateTimeOffset now) => Gap == 0 || now >= LastStart.AddHours(Gap == 1 ? -24 : -12);
}
