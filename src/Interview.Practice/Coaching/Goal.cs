using System.Collections.Immutable;
using Interview.Practice.Memory;

namespace Interview.Practice.Coaching;

/// <summary>What a learner prepares for, and with how much time.</summary>
/// <param name="First">The day on which the plan began.</param>
/// <param name="Interviews">The dates of the interviews, in any order; there may be none.</param>
/// <param name="Level">The level of the questions to aim at: 2 for mid-level, 3 for senior, 4 for staff.</param>
/// <param name="Minutes">The minutes a day: one of <see cref="MinutesOffered"/>.</param>
public sealed record Goal(DateOnly First, ImmutableArray<DateOnly> Interviews, int Level, int Minutes)
{
    /// <summary>The daily minutes for a learner without an interview date.</summary>
    internal const int ShortDay = 45;

    /// <summary>The default daily minutes.</summary>
    public const int UsualDay = 90;

    public static ImmutableArray<int> MinutesOffered { get; } = [ShortDay, UsualDay, 120];

    /// <summary>Whether designs start on the first day, instead of after the round's topics.</summary>
    public bool IsDesignRound { get; init; } = true;

    /// <summary>Whether the learner takes a date off.</summary>
    public Predicate<DateOnly> IsOff { get; init; } = _ => false;

    /// <summary>When reviews are due.</summary>
    public SpacedRepetition Schedule { get; init; } = new(FsrsParameters.Default);
}
