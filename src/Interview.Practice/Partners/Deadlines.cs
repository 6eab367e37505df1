namespace Interview.Practice.Partners;

/// <summary>The deadlines and timeouts of a partner match.</summary>
public static class Deadlines
{
    private const int MorningHour = 8;
    private const int EveningHour = 20;

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    /// <summary>The minimum notice for canceling without it counting as a no-show.</summary>
    public static TimeSpan ToCancel { get; } = TimeSpan.FromHours(3);

    /// <summary>How long before the start the room opens.</summary>
    public static TimeSpan ToPrepare { get; } = TimeSpan.FromMinutes(10);

    /// <summary>The heartbeat timeout. In a background tab, timers fire only once a minute.</summary>
    public static TimeSpan Silence { get; } = TimeSpan.FromSeconds(70);

    /// <summary>The time that a disconnected user has to return before the app takes over.</summary>
    public static TimeSpan ToReturn { get; } = TimeSpan.FromMinutes(3);

    /// <summary>The delay after which users see feedback even if they haven't sent their own.</summary>
    public static TimeSpan ToSendFeedback { get; } = TimeSpan.FromDays(1);

    /// <summary>The cooldown before rematching two users after one declined or didn't respond.</summary>
    public static TimeSpan AfterNo { get; } = TimeSpan.FromDays(2);

    /// <summary>The cooldown before rematching two users who have met.</summary>
    public static TimeSpan AfterMeeting { get; } = TimeSpan.FromDays(30);

    /// <summary>Returns the time at which an invitation expires.</summary>
    /// <param name="askedAt">When it's asked.</param>
    /// <param name="start">When they'd meet.</param>
    /// <param name="isEmailed">Whether everyone who has to answer gets an email.</param>
    public static DateTimeOffset AnswerBy(DateTimeOffset askedAt, DateTimeOffset start, bool isEmailed)
    {
        var hoursToAnswer = isEmailed ? 12 : 48;
        var usual = askedAt.AddHours(hoursToAnswer);
        var latest = start - Hour;
        return latest < usual ? latest : usual;
    }

    /// <summary>Returns when to ask "Still good?": 3 hours ahead (24 after a no-show), never at night.</summary>
    public static DateTimeOffset RemindAt(DateTimeOffset start, TimeZoneInfo zone, bool hasMissed)
    {
        var hoursAhead = hasMissed ? 24 : 3;
        var due = TimeZoneInfo.ConvertTime(start.AddHours(-hoursAhead), zone);
        if (due.Hour >= MorningHour)
        {
            return due.ToUniversalTime();
        }

        var eveningBefore = due.Date.AddDays(-1).AddHours(EveningHour);
        return new DateTimeOffset(eveningBefore, zone.GetUtcOffset(eveningBefore)).ToUniversalTime();
    }

    /// <summary>
    /// Returns when an unconfirmed user's partner may look for someone else. It's never earlier than usual, which would
    /// reveal the user's no-shows or time zone.
    /// </summary>
    public static DateTimeOffset ConfirmBy(DateTimeOffset remindAt, DateTimeOffset start)
    {
        var usualRemindAt = start - ToCancel;
        var later = usualRemindAt > remindAt ? usualRemindAt : remindAt;
        return later + Hour;
    }

    /// <summary>Returns when a match is canceled if a required confirmation is missing.</summary>
    public static DateTimeOffset OffAt(DateTimeOffset start) => start - PartnerFit.ShortNotice;
}
