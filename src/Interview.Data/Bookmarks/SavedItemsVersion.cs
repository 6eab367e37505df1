namespace Interview.Data.Bookmarks;

/// <summary>Identifies the state of a learner's bookmarks, read marks, and notes.</summary>
/// <remarks>The counts reveal deletions, and changes by a node whose clock is behind.</remarks>
internal sealed record SavedItemsVersion(int Bookmarks, int ReadMarks, int Notes, DateTimeOffset LastChangedAt);
