namespace Interview.Data.Partners;

/// <summary>All that someone sees when they look for a partner.</summary>
/// <param name="Access">Whether they may.</param>
/// <param name="Profile">What they've chosen; null before they have.</param>
public sealed record PartnerHome(PartnerAccess Access, PartnerProfile? Profile = null)
{
    /// <summary>The time zone in which they marked their hours.</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>The hours that they've marked, as clocks there show them.</summary>
    public IReadOnlyList<DateTime> Hours { get; init; } = [];

    /// <summary>When each of those can who would fit, without who they are.</summary>
    public IReadOnlyList<IReadOnlyList<(DateTimeOffset Start, DateTimeOffset End)>> Others { get; init; } = [];

    /// <summary>Whom they can ask, the best first.</summary>
    public IReadOnlyList<PartnerOffer> Offers { get; init; } = [];

    /// <summary>Whether the app is looking for a partner for them.</summary>
    public bool IsLooking { get; init; }

    /// <summary>Whether they can book a match now.</summary>
    public bool CanBook { get; init; }

    /// <summary>Until when they can only find a partner for right now; null if they can book ahead.</summary>
    public DateTimeOffset? OnlyNowUntil { get; init; }

    /// <summary>How many of their last ten matches they kept, and of how many.</summary>
    public (int Kept, int Count) Record { get; init; }

    /// <summary>Their matches, in the order of their times.</summary>
    public IReadOnlyList<MatchSummary> Matches { get; init; } = [];

    /// <summary>How many who would fit are in line right now.</summary>
    public int InLine { get; init; }

    /// <summary>Whether they're told by email.</summary>
    public bool GetsEmails { get; init; }

    /// <summary>Names their calendar to programs that can't sign in.</summary>
    public string CalendarKey { get; init; } = "";
}

/// <summary>Someone who can be asked. It has no id, so that no one finds out who practices.</summary>
/// <param name="Time">When they'd meet.</param>
/// <param name="Partner">The other one.</param>
public sealed record PartnerOffer(MatchTime Time, PartnerCard Partner);
