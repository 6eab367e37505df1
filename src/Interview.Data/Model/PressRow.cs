namespace Interview.Data.Model;

/// <summary>A recent press of a form's button, which the browser may send again.</summary>
internal sealed class PressRow
{
    /// <summary>A hash of the user and the browser's key. It can't be traced back to either.</summary>
    public required Guid Id { get; init; }

    /// <summary>When it arrived, in Unix milliseconds.</summary>
    public required long At { get; init; }

    /// <summary>What to answer a repeat with, or null until the press has been handled.</summary>
    public string? Response { get; init; }
}
