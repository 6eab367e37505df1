namespace Interview.Judge.Searching;

/// <summary>A call from the check into the judged code.</summary>
/// <param name="text">The call with its arguments, between backticks.</param>
internal sealed class EntryCall(string text)
{
    public string Text => text;

    /// <summary>Whether a step says that the thread has entered it.</summary>
    public bool IsAnnounced { get; set; }

    /// <summary>False once it overlaps with another thread, prints, or meets an event.</summary>
    public bool CanFold { get; set; } = true;

    /// <summary>How it ended, such as "returns `True`"; null while it's running.</summary>
    public string? Outcome { get; set; }
}
