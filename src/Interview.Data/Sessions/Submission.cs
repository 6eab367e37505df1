using Interview.Practice;

namespace Interview.Data.Sessions;

/// <summary>An answer as it arrives, unchecked.</summary>
/// <param name="User">Who answers.</param>
/// <param name="Session">The session.</param>
/// <param name="Place">The item's index.</param>
/// <param name="Try">Which try the learner's page takes it for, from 1: one more than the last that it saw.</param>
/// <param name="Text">What was submitted.</param>
/// <param name="Certainty">How sure the learner is; null where the session does not ask.</param>
public sealed record Submission(Guid User, Guid Session, int Place, int Try, string Text, Certainty? Certainty)
{
    /// <summary>How long after the deadline a node can still save an answer that it received in time.</summary>
    public static TimeSpan MaxSaveDelay { get; } = TimeSpan.FromMinutes(10);

    /// <summary>When it first reached a node, by that node's clock. Null means now.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }

    /// <summary>How long the question was looked at before this try; null if nobody measured.</summary>
    public TimeSpan? Took { get; init; }
}
