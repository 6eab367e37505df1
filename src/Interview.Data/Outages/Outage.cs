namespace Interview.Data.Outages;

/// <summary>A period in which this node couldn't reach its database. The end is null while it's ongoing.</summary>
internal sealed record Outage(string Reason, DateTimeOffset StartedAt, DateTimeOffset? EndedAt);
