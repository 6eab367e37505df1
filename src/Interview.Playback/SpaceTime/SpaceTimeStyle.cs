namespace Interview.Playback.SpaceTime;

/// <summary>How a diagram is drawn.</summary>
/// <param name="HasStamps">Whether vector stamps are shown.</param>
/// <param name="HasSentences">Whether a description is shown next to each event.</param>
public sealed record SpaceTimeStyle(bool HasStamps, bool HasSentences);
