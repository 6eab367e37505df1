using Interview.Judge;

namespace Interview.Data.Code;

/// <summary>A learner's judged submission for a coding exercise.</summary>
/// <param name="Verdict">The verdict at the time of submission.</param>
public sealed record CodeAttempt(DateTimeOffset At, string Code, Verdict Verdict);
