namespace Interview.Data.Mocks;

/// <summary>A scheduled mock interview between two people.</summary>
/// <param name="Id">The interview's id.</param>
/// <param name="Mock">The slug of the mock interview in the bank.</param>
/// <param name="At">The start time.</param>
/// <param name="Minutes">The duration in minutes.</param>
public sealed record MockAppointment(Guid Id, string Mock, DateTimeOffset At, int Minutes);
