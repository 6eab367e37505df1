using Interview.Mocks.Sessions;

namespace Interview.Mocks.Conversation;

/// <summary>One line of a session's conversation.</summary>
/// <param name="Event">The underlying event.</param>
/// <param name="At">The elapsed time on the session's clock.</param>
/// <param name="Stage">The stage's index.</param>
/// <param name="Words">The text, or empty for a silent cue or a fix submitted through the form.</param>
/// <param name="Cue">Why the interviewer said it; null for the candidate's lines.</param>
public sealed record TranscriptLine(MockEvent Event, TimeSpan At, int Stage, string Words, Cue? Cue)
{
    /// <summary>The event number, used in links to the line.</summary>
    public int Number => Event.Number;

    public bool IsCandidates => Cue is null;

    /// <summary>The deep dive in which it was said, from 0; null outside of one.</summary>
    public int? Dive { get; init; }

    /// <summary>The interviewer's question that was open when it was said.</summary>
    public TranscriptLine? RepliesTo { get; init; }
}
