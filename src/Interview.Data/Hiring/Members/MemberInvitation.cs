namespace Interview.Data.Hiring.Members;

/// <summary>An unused invitation to join a team.</summary>
/// <param name="Role">The role that the new member gets.</param>
public sealed record MemberInvitation(Guid Id, TeamRole Role, DateTimeOffset ExpiresAt, GrantCreator Maker);

/// <summary>The details shown to someone who opens a team invitation link.</summary>
/// <param name="TeamName">The team's name.</param>
/// <param name="Role">The role that the new member gets.</param>
public sealed record MemberOffer(string TeamName, TeamRole Role);
