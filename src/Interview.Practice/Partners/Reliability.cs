namespace Interview.Practice.Partners;

/// <summary>A user's private attendance record for their last ten matches, and any restrictions.</summary>
/// <param name="Kept">The number of matches attended.</param>
/// <param name="Count">The number of matches considered.</param>
/// <param name="Misses">The no-shows that still count. Attending five matches in a row clears them.</param>
/// <param name="OnlyNowUntil">The time until which the user can't book ahead, or null if unrestricted.</param>
internal sealed record Reliability(int Kept, int Count, int Misses, DateTimeOffset? OnlyNowUntil)
{
    private const int Window = 10;
    private const int ToClear = 5;
    private const int DaysOnlyNow = 14;

    /// <summary>Whether the user is limited to one match at a time, which is canceled unless confirmed.</summary>
    public bool MustConfirm => Misses >= 2;

    /// <summary>Determines whether the user can book another match, given the number already booked.</summary>
    public bool CanBook(int booked) => OnlyNowUntil is null && !(MustConfirm && booked > 0);

    /// <summary>Computes the record from attended and missed matches.</summary>
    public static Reliability Compute(IEnumerable<(DateTimeOffset At, bool Attended)> matches, DateTimeOffset now)
    {
        var last = matches.OrderBy(match => match.At).TakeLast(Window).ToList();
        var misses = new List<DateTimeOffset>();
        var run = 0;
        foreach (var (at, attended) in last)
        {
            run = attended ? run + 1 : 0;
            misses = run >= ToClear ? [] : attended ? misses : [.. misses, at];
        }

        var until = misses is [.., _, _, var third] ? third.AddDays(DaysOnlyNow) : now;
        return new Reliability(last.Count(match => match.Attended), last.Count, misses.Count, until > now ? until : null);
    }
}
