namespace Interview.Practice.Partners;

/// <summary>How someone has kept their last ten matches, and what follows. Only they see it.</summary>
/// <param name="Kept">How many they kept.</param>
/// <param name="Count">Of how many.</param>
/// <param name="Misses">The misses that still count: five kept in a row clear all earlier ones.</param>
/// <param name="OnlyNowUntil">Until when they can't book ahead; null if they can.</param>
internal sealed record Reliability(int Kept, int Count, int Misses, DateTimeOffset? OnlyNowUntil)
{
    private const int Window = 10;
    private const int ToClear = 5;
    private const int DaysOnlyNow = 14;

    /// <summary>Whether they get one match at a time, which is off unless they say "Still good".</summary>
    public bool MustConfirm => Misses >= 2;

    /// <summary>Whether they can book another match, beside so many.</summary>
    public bool CanBook(int booked) => OnlyNowUntil is null && !(MustConfirm && booked > 0);

    /// <summary>Reads it off the matches that were kept or missed.</summary>
    public static Reliability Of(IEnumerable<(DateTimeOffset At, bool IsKept)> matches, DateTimeOffset now)
    {
        var last = matches.OrderBy(match => match.At).TakeLast(Window).ToList();
        var (misses, run) = (new List<DateTimeOffset>(), 0);
        foreach (var (at, isKept) in last)
        {
            run = isKept ? run + 1 : 0;
            misses = run >= ToClear ? [] : isKept ? misses : [.. misses, at];
        }

        var until = misses is [.., _, _, var third] ? third.AddDays(DaysOnlyNow) : now;
        return new Reliability(last.Count(match => match.IsKept), last.Count, misses.Count, until > now ? until : null);
    }
}
