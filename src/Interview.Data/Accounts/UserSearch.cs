namespace Interview.Data.Accounts;

/// <summary>The filter and sort order for accounts. The default is all accounts, most recently seen first.</summary>
public sealed record UserSearch
{
    /// <summary>A case-insensitive substring of the email address, or a full account ID.</summary>
    public string? Words { get; init; }

    /// <summary>Whether to list only blocked accounts.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>If set, lists only operators: accounts with the role or with one of these confirmed emails.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary>Whether the least recently seen accounts come first.</summary>
    public bool IsIdleFirst { get; init; }
}
