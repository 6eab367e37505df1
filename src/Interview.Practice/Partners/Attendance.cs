namespace Interview.Practice.Partners;

/// <summary>A user's private attendance record for their last ten matches, and any restrictions.</summary>
/// <param name="Kept">The number of matches attended.</param>
/// <param name="Count">The number of matches considered.</param>
/// <param name="Misses">The no-shows that still count. Attending five matches in a row clears them.</param>
/// <param name="OnlyNowUntil">The time until which the user can't book ahead, or null if unrestricted.</param>
public sealed record Attendance(int Kept, int Count, int Misses, DateTimeOffset? OnlyNowUntil)
{
    private const int Window = 10;
    private const int StreakToClear = 5;
    private const int MissesToConfirm = 2;
    private const int MissesToRestrict = 3;
    private const int RestrictionDays = 14;

    /// <summary>Whether the user is limited to one match at a time, which is canceled unless confirmed.</summary>
    public bool MustConfirm => Misses >= MissesToConfirm;

    /// <summary>Determines whether the user can book another match, given the number already booked.</summary>
    public bool CanBook(int booked) => OnlyNowUntil is null && (!MustConfirm || booked <= 0);

    /// <summary>Computes the record from attended and missed matches.</summary>
    public static Attendance Compute(IEnumerable<(DateTimeOffset At, bool Attended)> matches, DateTimeOffset now)
    {
        var recent = matches.OrderBy(match => match.At).TakeLast(Window).ToList();
        var misses = new List<DateTimeOffset>();
        var streak = 0;
        foreach (var (at, attended) in recent)
        {
            if (!attended)
            {
                streak = 0;
                misses.Add(at);
                continue;
            }

            streak++;
            if (streak >= StreakToClear)
            {
                misses.Clear();
            }
        }

        var attendedCount = recent.Count(match => match.Attended);
        return new Attendance(attendedCount, recent.Count, misses.Count, FindRestrictionEnd(misses, now));
    }

    private static DateTimeOffset? FindRestrictionEnd(List<DateTimeOffset> misses, DateTimeOffset now)
    {
        if (misses.Count < MissesToRestrict)
        {
            return null;
        }

        var end = misses[^1].AddDays(RestrictionDays);
        return end > now ? end : null;
    }
}
