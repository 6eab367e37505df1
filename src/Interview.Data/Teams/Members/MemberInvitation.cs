namespace Interview.Data.Teams.Members;

/// <summary>A link for a new member that was not used yet.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Role">What it makes of whoever uses it.</param>
/// <param name="ExpiresAt">Until when it works.</param>
/// <param name="Maker">Who made it.</param>
public sealed record MemberInvitation(Guid Id, TeamRole Role, DateTimeOffset ExpiresAt, Maker Maker);

/// <summary>What a link for a new member offers to whoever opens it.</summary>
/// <param name="Organization">The organization's name.</param>
/// <param name="Role">What they would be in it.</param>
public sealed record MemberOffer(string Organization, TeamRole Role);
