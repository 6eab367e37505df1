namespace Interview.Exchange;

/// <summary>The exception for unreadable input. <see cref="ImportReader"/> converts it to a result.</summary>
/// <param name="reason">What is wrong, as a sentence.</param>
/// <param name="line">The one-based line number, or 0 if it's unknown.</param>
public sealed class UnreadableException(string reason, int line = 0) : Exception(reason)
{
    /// <summary>The one-based line number, or 0 if it's unknown.</summary>
    public int Line { get; } = line;
}
