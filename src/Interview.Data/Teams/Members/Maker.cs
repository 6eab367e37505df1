namespace Interview.Data.Teams.Members;

/// <summary>Who made something as a member; they may be one no more.</summary>
/// <param name="Id">The account's id.</param>
/// <param name="Email">The account's address; null where the account is gone.</param>
public sealed record Maker(Guid Id, string? Email);
