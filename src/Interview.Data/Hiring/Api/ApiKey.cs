using Interview.Data.Hiring.Members;

namespace Interview.Data.Hiring.Api;

/// <summary>An active API key, as shown to the team's owners.</summary>
/// <param name="Name">A label that describes the key's purpose.</param>
/// <param name="Scopes">The key's permissions.</param>
/// <param name="Maker">The key's creator.</param>
public sealed record ApiKey(Guid Id, string Name, ApiScopes Scopes, DateTimeOffset CreatedAt, GrantCreator Maker);

/// <summary>A client authenticated with an API key.</summary>
/// <param name="Key">The key's ID, which services accept instead of a member's ID.</param>
/// <param name="TeamId">The team that owns the key.</param>
/// <param name="Scopes">The key's permissions.</param>
public sealed record ApiCaller(Guid Key, Guid TeamId, ApiScopes Scopes);
