namespace Interview.Data.Code;

/// <summary>A learner's progress on an attempted coding exercise.</summary>
/// <param name="Attempts">The number of recorded attempts.</param>
/// <param name="IsSolved">Whether any attempt passed.</param>
/// <param name="LastAt">The time of the latest attempt.</param>
public sealed record ExerciseStatus(int Attempts, bool IsSolved, DateTimeOffset LastAt);
