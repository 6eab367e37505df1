using System.Collections.Immutable;
using System.Text.Json;
using Interview.Questions;

namespace Interview.Data.Teams.Interviews;

/// <summary>A question of a live interview, with all that its scoring needs.</summary>
/// <param name="Criteria">The number of rubric points; 1 for a question without a rubric.</param>
public sealed record LiveInterviewItem(
    string Section, string Id, string ContentHash, ulong Seed, string Title, double Points, int Criteria)
{
    /// <summary>Whether it's a stage of a mock's task, which other candidates for the set may not get.</summary>
    public bool IsExtra { get; init; }

    internal static ImmutableArray<LiveInterviewItem> Deserialize(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<LiveInterviewItem>>(json);
}

/// <summary>The questions that a set asks in an interview, in order.</summary>
public sealed record LiveInterviewKit(
    string Title, int Minutes, ImmutableArray<(LiveInterviewItem Item, Question Question)> Questions);
