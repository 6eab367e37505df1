using System.Collections.Immutable;
using Interview.Data.Operating;

namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>What this node last read from the database. It's kept while the database is unreachable.</summary>
internal sealed record SiteSnapshot
{
    /// <summary>The latest state that could be read; null before the first.</summary>
    public SiteState? State { get; init; }

    /// <summary>When that was.</summary>
    public DateTimeOffset ReadAt { get; init; }

    /// <summary>Where operators were signed in then.</summary>
    public ImmutableHashSet<Guid> OperatorSignIns { get; init; } = [];

    /// <summary>Why the latest try to read or write failed; null if both worked.</summary>
    public string? Failure { get; init; }

    /// <summary>Whether even reading failed.</summary>
    public bool IsAway { get; init; }

    /// <summary>Whether the failure came from a database that's up, but too busy.</summary>
    public bool IsOverloaded { get; init; }

    /// <summary>How far this node's clock is ahead of the database's.</summary>
    public TimeSpan ClockAhead => State?.ClockAhead ?? TimeSpan.Zero;
}
