using Interview.Practice;

namespace Interview.Data.Sessions;

/// <summary>An unvalidated answer from a client.</summary>
/// <param name="Index">The item's index.</param>
/// <param name="Try">The one-based try number that the client expects: one more than the last it saw.</param>
/// <param name="Text">What was submitted.</param>
/// <param name="Confidence">The learner's confidence, or null if the session doesn't ask.</param>
public sealed record Submission(Guid User, Guid Session, int Index, int Try, string Text, Confidence? Confidence)
{
    /// <summary>How long after the deadline a node can still save an answer that it received in time.</summary>
    internal static TimeSpan MaxSaveDelay { get; } = TimeSpan.FromMinutes(10);

    /// <summary>When the answer first reached a node, by that node's clock. Null means now.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }

    /// <summary>The time spent on the question before this try, or null if it wasn't measured.</summary>
    public TimeSpan? Took { get; init; }
}
