using Interview.Data.Model;

namespace Interview.Data.Sessions;

/// <summary>What was typed for an item of a session, and isn't its answer.</summary>
/// <param name="Text">The text.</param>
/// <param name="Late">How long after the end it arrived; null where it came in time, but is no answer.</param>
public sealed record UncountedText(string Text, TimeSpan? Late)
{
    /// <summary>That of an item, or null.</summary>
    internal static UncountedText? Of(SessionItemRow item, bool isAnswered) =>
        string.IsNullOrWhiteSpace(item.Draft) || (isAnswered && item.DraftLateSeconds is null)
            ? null
            : new(item.Draft, item.DraftLateSeconds is { } late ? TimeSpan.FromSeconds(late) : null);
}
