namespace Interview.Data.Operating;

/// <summary>What operators tell everyone, on every page.</summary>
/// <param name="Text">Plain text.</param>
/// <param name="EndsAt">When pages stop showing it.</param>
public sealed record Announcement(string Text, DateTimeOffset EndsAt);
