using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Practice.Hiring;
using Interview.Questions;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>A member's estimates for setting a passing score, plus the others' once everyone has finished.</summary>
/// <param name="Slots">The scored questions, in set order.</param>
/// <param name="Others">The other members' email addresses; empty while their estimates are hidden.</param>
/// <param name="Done">The number of members who have estimated every question.</param>
/// <param name="Busy">The number of members who have started but not finished.</param>
public sealed record EstimateOverview(
    ImmutableArray<SlotEstimate> Slots, ImmutableArray<string?> Others, int Done, int Busy)
{
    /// <summary>The scale of an estimate: the number of borderline candidates that it's out of.</summary>
    public const int OutOf = CutScore.OutOf;
}

/// <summary>The difficulty estimates for one slot in a question set.</summary>
/// <param name="Slot">Its slot in the set.</param>
/// <param name="Questions">The question, or a few examples from the pool for a random draw.</param>
/// <param name="Own">The member's estimate, or null.</param>
/// <param name="Others">The other members' estimates, in the order of <see cref="EstimateOverview.Others"/>.</param>
public sealed record SlotEstimate(
    SetSlot Slot, ImmutableArray<Question> Questions, int? Own, ImmutableArray<int> Others)
{
    /// <summary>Whether any two estimates differ enough to warrant a discussion.</summary>
    public bool IsDisputed => Own is { } own && CutScore.AreFarApart(Others.Add(own));
}
