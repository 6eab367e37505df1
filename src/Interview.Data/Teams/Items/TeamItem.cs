using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Teams.Items;

/// <summary>A question of an organization.</summary>
/// <param name="Question">The question as it reads now.</param>
/// <param name="State">How far the organization is with it.</param>
/// <param name="ChangedAt">When its text last changed.</param>
public sealed record TeamItem(Question Question, ItemState State, DateTimeOffset ChangedAt)
{
    /// <summary>What happened to it, in order; empty in a list.</summary>
    public ImmutableArray<ItemEvent> Events { get; init; } = [];
}

/// <summary>Something that happened to a question of an organization.</summary>
/// <param name="At">When.</param>
/// <param name="By">The address of whoever did it; null where the account is gone.</param>
/// <param name="Step">What happened.</param>
/// <param name="ContentHash">Which text of the question it is about.</param>
/// <param name="Comment">What was said to it; may be empty.</param>
public sealed record ItemEvent(DateTimeOffset At, string? By, ItemStep Step, string ContentHash, string Comment);
