using Interview.Data.Partners;
using Interview.Mocks.Sessions;

namespace Interview.Data.Model;

/// <summary>A user's partner practice profile and availability.</summary>
internal sealed class PartnerRow
{
    public required Guid UserId { get; init; }

    /// <summary>The display name shown to partners.</summary>
    public required string Name { get; set; }

    public InterviewLevel Level { get; set; }

    public Languages Languages { get; set; }

    public Turns Turns { get; set; }

    /// <summary>The user's preferred design problem, or null for any.</summary>
    public string? Wish { get; set; }

    /// <summary>Whether the user has confirmed being at least 18.</summary>
    public bool IsAdult { get; set; }

    /// <summary>Whether the user accepts proposals outside their available hours.</summary>
    public bool TakesQuestions { get; set; }

    /// <summary>The time zone of <see cref="Hours"/>.</summary>
    public string TimeZone { get; set; } = "UTC";

    /// <summary>The user's available hours, in the format of <see cref="MarkedHours"/>.</summary>
    public string Hours { get; set; } = "";

    public bool IsLooking { get; set; }

    /// <summary>When the user started waiting for a partner, or null once they've had one.</summary>
    public DateTimeOffset? WaitsSince { get; set; }

    /// <summary>When the user stops being eligible for matches and proposals: a week after they last looked.</summary>
    public DateTimeOffset ActiveUntil { get; set; }

    /// <summary>When the user last received a proposal outside their available hours.</summary>
    public DateTimeOffset AskedAt { get; set; }

    /// <summary>When one of the user's hours was last proposed to others.</summary>
    public DateTimeOffset AskedAroundAt { get; set; }

    public DateTimeOffset InLineSince { get; set; }

    /// <summary>When the user's place in the instant match queue expires. Their open page keeps extending it.</summary>
    public DateTimeOffset InLineUntil { get; set; }

    /// <summary>The secret key in the calendar feed's URL, for clients that can't sign in.</summary>
    public required string CalendarKey { get; set; }
}
