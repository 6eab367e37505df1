namespace Interview.Practice.Partners;

/// <summary>What happens when, from a match to the end of its rounds.</summary>
internal static class Deadlines
{
    private const int Morning = 8;
    private const int Evening = 20;

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    /// <summary>Up to this long before the start, canceling isn't a miss.</summary>
    public static TimeSpan ToCancel { get; } = TimeSpan.FromHours(3);

    /// <summary>How long before the start the room opens.</summary>
    public static TimeSpan ToPrepare { get; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// A page that's silent for this long is gone. In a background tab, timers fire only once a minute.
    /// </summary>
    public static TimeSpan Silence { get; } = TimeSpan.FromSeconds(70);

    /// <summary>How long the clock waits for someone who's gone, before the app takes over.</summary>
    public static TimeSpan ToReturn { get; } = TimeSpan.FromMinutes(3);

    /// <summary>After this, feedback is shown even if its reader hasn't sent theirs.</summary>
    public static TimeSpan ToSendFeedback { get; } = TimeSpan.FromDays(1);

    /// <summary>How long two aren't matched again after one of them said no, or didn't answer.</summary>
    public static TimeSpan AfterNo { get; } = TimeSpan.FromDays(2);

    /// <summary>The same after they've met.</summary>
    public static TimeSpan AfterMeeting { get; } = TimeSpan.FromDays(30);

    /// <summary>Until when a question stays open.</summary>
    /// <param name="askedAt">When it's asked.</param>
    /// <param name="start">When they'd meet.</param>
    /// <param name="isEmailed">Whether everyone who has to answer gets an email.</param>
    public static DateTimeOffset AnswerBy(DateTimeOffset askedAt, DateTimeOffset start, bool isEmailed) =>
        new[] { askedAt.AddHours(isEmailed ? 12 : 48), start - Hour }.Min();

    /// <summary>When to ask "Still good?": three hours before, or a day after a miss, and never at night.</summary>
    public static DateTimeOffset RemindAt(DateTimeOffset start, TimeZoneInfo zone, bool hasMissed)
    {
        var due = TimeZoneInfo.ConvertTime(start.AddHours(hasMissed ? -24 : -3), zone);
        var evening = due.Date.AddDays(-1).AddHours(Evening);
        return (due.Hour < Morning ? new DateTimeOffset(evening, zone.GetUtcOffset(evening)) : due).ToUniversalTime();
    }

    /// <summary>
    /// From when the partner of someone who hasn't said "Still good" can look for someone else. It's never earlier than
    /// usual, which would give away their misses or their time zone.
    /// </summary>
    public static DateTimeOffset ConfirmBy(DateTimeOffset remindAt, DateTimeOffset start) =>
        new[] { remindAt, start - ToCancel }.Max() + Hour;

    /// <summary>When the match of someone who has to say "Still good" is off without it.</summary>
    public static DateTimeOffset OffAt(DateTimeOffset start) => start - Fit.ShortNotice;
}
