using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>Who interviews first, and on what.</summary>
internal static class TurnOrder
{
    /// <summary>Whether the first of two who interview each other begins.</summary>
    public static bool AsksFirst(Experience one, Experience other) =>
        (one.OwesInterview, one.Level, one.Interviews).CompareTo((other.OwesInterview, other.Level, other.Interviews))
        >= 0;

    /// <summary>
    /// What someone chose, or else the most asked design that's new to them, and known to the partner.
    /// </summary>
    /// <param name="candidate">Who is interviewed.</param>
    /// <param name="interviewer">Who interviews.</param>
    /// <param name="designs">All designs, the most asked first.</param>
    /// <param name="taken">The task of the other round: the candidate gets its answers.</param>
    public static string Task(
        Experience candidate, Experience interviewer, IReadOnlyList<string> designs, string? taken) =>
        designs.FirstOrDefault(design => design == candidate.Wish) ?? designs
            .OrderBy(design => design == taken)
            .ThenBy(candidate.Designs.Contains)
            .ThenByDescending(interviewer.Designs.Contains)
            .First();
}

/// <summary>What someone brings to a match.</summary>
/// <param name="Level">Their level.</param>
/// <param name="Interviews">How often they've interviewed a partner.</param>
internal sealed record Experience(int Level, int Interviews)
{
    /// <summary>Whether they left their last match before their turn to interview.</summary>
    public bool OwesInterview { get; init; }

    /// <summary>The design that they want to be asked; null for a surprise.</summary>
    public string? Wish { get; init; }

    /// <summary>The designs that they've done, in either role.</summary>
    public ImmutableHashSet<string> Designs { get; init; } = [];
}
