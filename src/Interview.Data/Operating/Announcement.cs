namespace Interview.Data.Operating;

/// <summary>A message from the operators that's shown on every page.</summary>
/// <param name="Text">Plain text.</param>
/// <param name="EndsAt">When pages stop showing it.</param>
public sealed record Announcement(string Text, DateTimeOffset EndsAt);
