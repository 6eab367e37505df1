namespace Interview.Data.Learning;

/// <summary>The cache key for anything that's computed from a learner's data.</summary>
/// <param name="Id">The stored revision, which every write changes.</param>
/// <param name="NextDeadline">The earliest deadline of their running exams, which can end without a write.</param>
public sealed record LearnerRevision(Guid User, Guid? Id, DateTimeOffset? NextDeadline);
