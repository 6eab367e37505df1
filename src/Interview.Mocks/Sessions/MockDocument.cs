namespace Interview.Mocks.Sessions;

/// <summary>The kinds of documents that participants edit during a mock interview.</summary>
public enum MockDocument
{
    /// <summary>The candidate's notes, in Markdown.</summary>
    Notes,

    /// <summary>The candidate's estimates, a line each.</summary>
    Sizing,

    /// <summary>The candidate's whiteboard, as serialized by the browser.</summary>
    Board,

    /// <summary>The interviewer's own notes; the candidate never sees them.</summary>
    Private,

    /// <summary>The candidate's Python, in a timed exercise.</summary>
    Code,

    /// <summary>The estimates again, each with the result that the candidate's page has computed.</summary>
    Results,
}

/// <summary>The content and version of an interview document.</summary>
/// <param name="Number">The sequence number of the change that saved the text, or 0 for an empty document.</param>
public sealed record DocumentText(string Text, int Number)
{
    /// <summary>A different text that was saved after the interview ended, if any. It never counts.</summary>
    public string? LateText { get; init; }
}
