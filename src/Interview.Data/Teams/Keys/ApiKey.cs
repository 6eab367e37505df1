using Interview.Data.Teams.Members;

namespace Interview.Data.Teams.Keys;

/// <summary>A key that works, as the owners of its organization see it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">What it's for.</param>
/// <param name="Scopes">What it lets a program do.</param>
/// <param name="CreatedAt">Since when it works.</param>
/// <param name="Maker">Who made it.</param>
public sealed record ApiKey(Guid Id, string Name, ApiScopes Scopes, DateTimeOffset CreatedAt, Maker Maker);

/// <summary>A program that shows a key.</summary>
/// <param name="Key">The id of the key; services take it in the place of a member's.</param>
/// <param name="Organization">The organization for which it works.</param>
/// <param name="Scopes">What it may do.</param>
public sealed record ApiCaller(Guid Key, Guid Organization, ApiScopes Scopes);
