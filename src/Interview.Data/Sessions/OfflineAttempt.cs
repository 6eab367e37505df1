namespace Interview.Data.Sessions;

/// <summary>Identifies and dates a try that was given offline.</summary>
/// <param name="Id">The ID that the device gave it.</param>
/// <param name="Previous">The ID of the try before it, if any.</param>
/// <param name="Age">The time since the try was made, capped at 30 days.</param>
public sealed record OfflineAttempt(Guid Id, Guid? Previous, TimeSpan Age);
