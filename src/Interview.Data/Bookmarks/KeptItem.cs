namespace Interview.Data.Bookmarks;

/// <summary>What a learner keeps on a question, a guide or a scenario.</summary>
/// <param name="Item">The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</param>
/// <param name="IsBookmarked">Whether it is bookmarked.</param>
/// <param name="IsRead">Whether it is marked as read.</param>
/// <param name="HasNote">Whether there is a note on it; its text is read where it is shown.</param>
public sealed record KeptItem(string Item, bool IsBookmarked, bool IsRead, bool HasNote);
