namespace Interview.Data.Visitors;

/// <summary>A summary of what a learner without an account has saved.</summary>
/// <param name="Visitor">The learner's ID.</param>
/// <param name="Answers">The number of answers, not counting further tries.</param>
/// <param name="Mocks">The number of solo mocks and short mocks.</param>
/// <param name="LastActiveAt">When they last saved something.</param>
public sealed record VisitorHistory(Guid Visitor, int Answers, int Mocks, DateTimeOffset LastActiveAt);
