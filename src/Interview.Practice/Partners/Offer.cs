namespace Interview.Practice.Partners;

/// <summary>A proposed match between two users.</summary>
/// <param name="Seeker">The user looking for a partner.</param>
/// <param name="Partner">The proposed partner.</param>
public sealed record Offer(Seeker Seeker, Seeker Partner, TimeSlot Slot)
{
    /// <summary>The last time at which both could start.</summary>
    public DateTimeOffset LastStart { get; init; } = Slot.Start;

    /// <summary>How many levels they're apart.</summary>
    public int Gap => Math.Abs(Seeker.Level - Partner.Level);

    /// <summary>The ascending sort key: closest level, longest sessions, earliest time, longest wait.</summary>
    public (int, int, DateTimeOffset, DateTimeOffset) Rank => (Gap, -Slot.Minutes, Slot.Start, Partner.Since);

    /// <summary>Determines whether to match automatically now. Mixed levels first wait for a closer match.</summary>
    internal bool IsDue(DateTimeOffset now)
    {
        if (Gap == 0)
        {
            return true;
        }

        var areLevelsAdjacent = Gap == 1;
        var hoursAhead = areLevelsAdjacent ? 24 : 12;
        return now >= LastStart.AddHours(-hoursAhead);
    }
}
