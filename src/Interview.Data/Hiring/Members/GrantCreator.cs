namespace Interview.Data.Hiring.Members;

/// <summary>The current or former member who created a key, link, webhook, or rule.</summary>
/// <param name="Id">The account's id.</param>
/// <param name="Email">The account's email address, or null if the account was deleted.</param>
public sealed record GrantCreator(Guid Id, string? Email);
