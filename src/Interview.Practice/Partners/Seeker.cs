using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>Someone who'd practice with a partner.</summary>
/// <param name="Id">The user's ID.</param>
/// <param name="Level">0 for mid-level, 1 for senior, 2 for staff.</param>
/// <param name="Free">The user's availability, excluding <see cref="Taken"/>.</param>
/// <param name="Since">The time at which the user started waiting.</param>
public sealed record Seeker(Guid Id, int Level, FreeTime Free, DateTimeOffset Since)
{
    /// <summary>A bit for each language that they speak.</summary>
    public int Languages { get; init; } = 1;

    public bool WantsToAsk { get; init; } = true;

    public bool WantsToAnswer { get; init; } = true;

    /// <summary>The site, the company, or the teams in which they may meet people; none if they may not.</summary>
    public ImmutableArray<string> Circles { get; init; } = [""];

    /// <summary>The hiring teams that they're members of.</summary>
    public ImmutableArray<Guid> Teams { get; init; } = [];

    /// <summary>The hiring teams that have them as a candidate.</summary>
    public ImmutableArray<Guid> Applications { get; init; } = [];

    /// <summary>The IDs of users who were recently met, declined, or blocked.</summary>
    public ImmutableHashSet<Guid> Avoids { get; init; } = [];

    /// <summary>The times of their other matches.</summary>
    public ImmutableArray<Period> Taken { get; init; } = [];

    public bool GetsEmails { get; init; } = true;

    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;
}
