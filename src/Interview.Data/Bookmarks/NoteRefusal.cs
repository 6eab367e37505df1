using Interview.Playback.Formatting;

namespace Interview.Data.Bookmarks;

/// <summary>The reason why a note wasn't saved.</summary>
public closed record NoteRefusal(string Message) : Refusal(Message)
{
    /// <summary>The note has more characters than its limit allows.</summary>
    public sealed record TooLong(int Length, int Max) : NoteRefusal(
        $"Not saved: your note has {Numbers.FormatCount(Length)} characters. The limit is {Numbers.FormatCount(Max)}.");
}
