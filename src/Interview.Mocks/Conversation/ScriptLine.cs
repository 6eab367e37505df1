using Interview.Mocks.Sessions;

namespace Interview.Mocks.Conversation;

/// <summary>A suggested line for a human interviewer.</summary>
/// <param name="Cue">The line's purpose.</param>
/// <param name="When">When to say it.</param>
/// <param name="Words">The sentence.</param>
/// <param name="Events">The events to record when the line is used.</param>
public sealed record ScriptLine(Cue Cue, string When, string Words, MockEvent[] Events)
{
    /// <summary>The line's identifier in forms, which makes a double click idempotent.</summary>
    public string Key => $"{Cue.Move}:{Cue.About}";

    /// <summary>Whether the line can be skipped. A line that advances the session can't.</summary>
    public bool IsOptional => Cue.Move is not (CueKind.Stage or CueKind.Over or CueKind.Talk);

    /// <summary>The events to record if the line is skipped: its cue with no visible text.</summary>
    public MockEvent[] Skipped => IsOptional ? [new RemarkMade(Cue)] : [];
}
