using Interview.Questions;

namespace Interview.Data.Sessions;

/// <summary>A question that was chosen for a learner.</summary>
/// <param name="Question">The question, with a variant already drawn if it's parameterized.</param>
/// <param name="Section">Its subject.</param>
/// <param name="Reason">A sentence explaining why it was selected, or <see cref="RetryReason"/>.</param>
public sealed record ChosenQuestion(Question Question, Subject Section, string Reason)
{
    /// <summary>The stored reason that marks a retry, which adds nothing to a session's total or score.</summary>
    public const string RetryReason = "Retry";
}
