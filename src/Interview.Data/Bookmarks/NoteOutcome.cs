namespace Interview.Data.Bookmarks;

/// <summary>The outcome of saving a note.</summary>
public enum NoteOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>The note exceeds <see cref="SavedItemStore.MaxNoteLength"/>.</summary>
    TooLong,
}
