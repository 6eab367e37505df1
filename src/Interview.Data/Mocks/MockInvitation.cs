using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>The details shown for a mock interview's invitation link.</summary>
/// <param name="Mock">The slug of the mock interview in the bank, or the id of an exercise.</param>
/// <param name="Role">The invitee's role.</param>
/// <param name="Level">The candidate's target level.</param>
/// <param name="Minutes">The duration in minutes.</param>
public sealed record MockInvitation(string Mock, MockRole Role, InterviewLevel Level, int Minutes);
