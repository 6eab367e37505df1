namespace Interview.Data.Sessions;

/// <summary>A session's item whose answer has just been revealed.</summary>
/// <param name="Copy">
/// The caller's copy of the item, updated. It's null if that copy was outdated, and then the session has to be
/// reloaded.
/// </param>
public sealed record RevealedItem(SessionItem? Copy);
