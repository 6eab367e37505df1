using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>Who interviews first, and on what.</summary>
public static class TurnOrder
{
    /// <summary>Determines whether the first user takes the first turn as interviewer.</summary>
    public static bool AsksFirst(Experience own, Experience other)
    {
        if (own.OwesInterview != other.OwesInterview)
        {
            return own.OwesInterview;
        }

        if (own.Level != other.Level)
        {
            return own.Level > other.Level;
        }

        return own.Interviews >= other.Interviews;
    }

    /// <summary>
    /// Returns the candidate's choice, or the top design that's new to them and known to the partner.
    /// </summary>
    /// <param name="designs">All designs, the most asked first.</param>
    /// <param name="taken">The other session's design, whose answers the candidate will see.</param>
    public static string ChooseTask(
        Experience candidate, Experience interviewer, IReadOnlyList<string> designs, string? taken)
    {
        var wished = designs.FirstOrDefault(design => design == candidate.Wish);
        if (wished is not null)
        {
            return wished;
        }

        return designs
            .OrderByDescending(design => design != taken)
            .ThenByDescending(design => !candidate.Designs.Contains(design))
            .ThenByDescending(interviewer.Designs.Contains)
            .First();
    }
}

/// <summary>A user's interview experience and preferences, for assigning turns and designs.</summary>
/// <param name="Interviews">How often they've interviewed a partner.</param>
public sealed record Experience(int Level, int Interviews)
{
    /// <summary>Whether they left their last match before their turn to interview.</summary>
    public bool OwesInterview { get; init; }

    /// <summary>The design that they want to be asked; null for a surprise.</summary>
    public string? Wish { get; init; }

    /// <summary>The designs that they've done, in either role.</summary>
    public ImmutableHashSet<string> Designs { get; init; } = [];
}
