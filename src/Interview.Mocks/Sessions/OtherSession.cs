using System.Collections.Immutable;

namespace Interview.Mocks.Sessions;

/// <summary>What a person has seen in another session of the same mock.</summary>
/// <param name="Snapshot">The mock's text in that session.</param>
/// <param name="Answered">The prompts whose answers were shown.</param>
public sealed record OtherSession(string? Snapshot, ImmutableArray<MockPlace> Answered);
