namespace Interview.Data.Outages;

/// <summary>A period during which this node kept trying to save something in a session.</summary>
/// <param name="Range">From the first try to the end of the latest one.</param>
/// <param name="LastTriedAt">When the latest try began. No earlier one saved anything.</param>
internal sealed record SaveDelay(Guid Session, TimeRange Range, DateTimeOffset LastTriedAt);
