namespace Interview.Data.Presses;

/// <summary>A press that has arrived before.</summary>
/// <param name="Response">What it was answered with, or null if it's still running, or its server died.</param>
public sealed record EarlierPress(TimeSpan Age, string? Response);
