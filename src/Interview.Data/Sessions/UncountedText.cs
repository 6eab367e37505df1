using Interview.Data.Model;

namespace Interview.Data.Sessions;

/// <summary>Text typed for a session item that doesn't count as its answer.</summary>
/// <param name="Late">
/// How long after the end the text arrived, or null if it was on time but not a valid answer.
/// </param>
public sealed record UncountedText(string Text, TimeSpan? Late)
{
    /// <summary>Returns an item's uncounted text, or null if it has none.</summary>
    internal static UncountedText? Of(SessionItemRow item, bool isAnswered) =>
        Of(item.Draft, item.DraftLateSeconds, isAnswered);

    /// <summary>Returns a draft as uncounted text, or null if it's blank or counted as the answer.</summary>
    internal static UncountedText? Of(string? draft, int? lateSeconds, bool isAnswered)
    {
        if (string.IsNullOrWhiteSpace(draft) || (isAnswered && lateSeconds is null))
        {
            return null;
        }

        return new(draft, lateSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null);
    }
}
