namespace Interview.Practice.Memory;

/// <summary>The FSRS memory state of one item after a review.</summary>
/// <param name="Stability">The days until the recall probability falls to 90%, from 0.001 to 36,500.</param>
/// <param name="Difficulty">The difficulty, from 1 to 10. Higher values gain less stability per review.</param>
/// <param name="Phase">Whether the item is in learning, review, or relearning.</param>
/// <param name="LastReviewAt">When it was reviewed.</param>
/// <param name="DueAt">When to review it next.</param>
/// <exception cref="ArgumentOutOfRangeException">
/// The stability or the difficulty is outside its range, or the phase is unknown.
/// </exception>
public sealed record MemoryState(
    double Stability,
    double Difficulty,
    LearningPhase Phase,
    DateTimeOffset LastReviewAt,
    DateTimeOffset DueAt)
{
    /// <summary>The days until the recall probability falls to 90%, from 0.001 to 36,500.</summary>
    public double Stability { get; } = Require(
        Stability, Stability is >= 0.001 and <= 36500, nameof(Stability), "Must be from 0.001 to 36,500 days.");

    /// <summary>The difficulty, from 1 to 10. Higher values gain less stability per review.</summary>
    public double Difficulty { get; } = Require(
        Difficulty, Difficulty is >= 1 and <= 10, nameof(Difficulty), "Must be from 1 to 10.");

    /// <summary>Whether the item is in learning, review, or relearning.</summary>
    public LearningPhase Phase { get; } = Require(Phase, Enum.IsDefined(Phase), nameof(Phase), "Must be from 1 to 3.");

    private static T Require<T>(T value, bool isValid, string name, string message)
    {
        if (!isValid)
        {
            throw new ArgumentOutOfRangeException(name, value, message);
        }

        return value;
    }
}
