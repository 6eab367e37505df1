namespace Interview.Data.Partners;

/// <summary>The data for a user's partner search page.</summary>
/// <param name="Access">Whether the user can use matching.</param>
/// <param name="Profile">The user's profile, or null if they haven't created one.</param>
public sealed record PartnerHome(PartnerAccess Access, PartnerProfile? Profile = null)
{
    /// <summary>The time zone of <see cref="Hours"/>.</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>The user's available hours, in local time.</summary>
    public IReadOnlyList<DateTime> Hours { get; init; } = [];

    /// <summary>The available periods of each compatible partner, anonymized.</summary>
    public IReadOnlyList<IReadOnlyList<(DateTimeOffset Start, DateTimeOffset End)>> Others { get; init; } = [];

    /// <summary>The matches that the user can request, best first.</summary>
    public IReadOnlyList<PartnerOffer> Offers { get; init; } = [];

    /// <summary>Whether the user's partner search is active.</summary>
    public bool IsLooking { get; init; }

    /// <summary>Whether the user can book another match.</summary>
    public bool CanBook { get; init; }

    /// <summary>When the user's restriction to instant matches ends, or null if they can book ahead.</summary>
    public DateTimeOffset? OnlyNowUntil { get; init; }

    /// <summary>The user's attendance over their last ten matches at most: the number attended and the total.</summary>
    public (int Kept, int Count) Record { get; init; }

    /// <summary>The user's matches, ordered by start time.</summary>
    public IReadOnlyList<MatchSummary> Matches { get; init; } = [];

    /// <summary>The number of compatible partners in the instant match queue.</summary>
    public int InLine { get; init; }

    /// <summary>Whether the user receives email notifications.</summary>
    public bool GetsEmails { get; init; }

    /// <summary>The secret key in the calendar feed's URL, for clients that can't sign in.</summary>
    public string CalendarKey { get; init; } = "";
}

/// <summary>An available partner and time. It omits the partner's ID, to keep private who is practicing.</summary>
/// <param name="Time">When they'd meet.</param>
public sealed record PartnerOffer(MatchTime Time, PartnerCard Partner);
