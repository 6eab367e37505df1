using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>The parts of a topic's ten-minute interview, all about the system in its guide's example.</summary>
/// <param name="Opening">The ID of the open question that introduces the system.</param>
/// <param name="Checks">The IDs of closed questions about it. Each interview asks one.</param>
/// <param name="Mock">The slug of the mock about the same system, if there is one.</param>
/// <param name="Drills">The titles of that mock's drills that fit the topic, without quotes.</param>
public sealed record ShortInterviewScript(
    string Opening, ImmutableArray<string> Checks, string? Mock, ImmutableArray<string> Drills);
