using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>The settings for a mock interview with a partner.</summary>
/// <param name="OwnRole">The creator's role. The partner takes the other role.</param>
/// <param name="ScheduledFor">The scheduled start, or null to meet now.</param>
public sealed record Partner(MockRole OwnRole, DateTimeOffset? ScheduledFor = null);
