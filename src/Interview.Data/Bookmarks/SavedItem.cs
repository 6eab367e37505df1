namespace Interview.Data.Bookmarks;

/// <summary>A learner's bookmark, read mark, and note status for a question, guide, or scenario.</summary>
/// <param name="Item">The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</param>
/// <param name="HasNote">Whether the item has a note. The text is loaded separately.</param>
public sealed record SavedItem(string Item, bool IsBookmarked, bool IsRead, bool HasNote);
