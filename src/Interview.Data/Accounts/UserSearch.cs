namespace Interview.Data.Accounts;

/// <summary>Which accounts to list, and in which order. By default: all, the last seen first.</summary>
public sealed record UserSearch
{
    /// <summary>A part of the address, in any case, or the whole ID.</summary>
    public string? Words { get; init; }

    /// <summary>Whether to list only blocked accounts.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>Lists only operators: those who were made one, and those with these confirmed addresses.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary>Whether those who have been away the longest come first.</summary>
    public bool IsIdleFirst { get; init; }
}
