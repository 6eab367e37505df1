using System.Collections.Immutable;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>What a typed number can mean in a question's unit.</summary>
/// <param name="Values">The possible values, likeliest first. Empty if there's a problem.</param>
/// <param name="IsFraction">Whether it's a quotient, and so wasn't rounded.</param>
/// <param name="Problem">How to make it readable, or null.</param>
public sealed record NumberReading(ImmutableArray<decimal> Values, bool IsFraction = false, string? Problem = null)
{
    internal static NumberReading Refuse(string problem) => new([], Problem: problem);
}
