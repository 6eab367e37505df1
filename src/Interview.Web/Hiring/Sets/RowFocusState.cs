namespace Interview.Web.Hiring.Sets;

/// <summary>Tracks where focus should go after a list is reordered. Shared by the list's rows.</summary>
public sealed class RowFocusState
{
    /// <summary>The zero-based index of the row to focus, or null once it has focus.</summary>
    internal int? Index { get; set; }

    /// <summary>Which button: 1 moves down, -1 moves up, and 0 removes.</summary>
    internal int Step { get; set; }

    /// <summary>Whether focus has yet to be requested. A second request could take it back from the user.</summary>
    internal bool NeedsFocus { get; set; }
}
