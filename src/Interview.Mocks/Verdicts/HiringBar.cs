using Interview.Mocks.Rounds;
using Interview.Practice;

namespace Interview.Mocks.Verdicts;

/// <summary>How a round compares with a level's requirements.</summary>
/// <param name="Review">The round.</param>
public sealed record HiringBar(InterviewLevel Level, RoundReview Review)
{
    /// <summary>The fraction of rubric points, and of tests, required for the level.</summary>
    public double ShareNeeded => Level switch { InterviewLevel.Mid => 0.4, InterviewLevel.Senior => 0.6, _ => 0.8 };

    /// <summary>The average number of curveball parts (cause, fix, and trade-off) required in a legacy round.</summary>
    public double PartsNeeded => Level switch { InterviewLevel.Mid => 1, InterviewLevel.Senior => 2, _ => 2.5 };

    /// <summary>The number of deep dives that must reach the level: all for mid-level, or else a majority.</summary>
    public int DivesNeeded => Level == InterviewLevel.Mid ? Review.Dives.Length : (Review.Dives.Length / 2) + 1;

    /// <summary>How many red flags may stay open.</summary>
    public int FlagsAllowed => Level == InterviewLevel.Mid ? 1 : 0;

    /// <summary>The points that count, and how many of them were earned.</summary>
    public Tally Points => Tally.Of(Review.Points.Where(point => point.IsWeighed).Select(point => point.Score));

    /// <summary>
    /// The average number of parts (cause, fix, and trade-off) covered per curveball, or 0 if there were none.
    /// </summary>
    public double Parts => Review.Curveballs.Average(curveball => (double?)curveball.Score) ?? 0;

    /// <summary>The number of deep dives that reached the level.</summary>
    public int Dives => Review.Dives.Count(dive => dive.Depth >= (int)Level);

    /// <summary>The number of unresolved red flags.</summary>
    public int Flags => Review.Flags.Count(flag => flag.Counts);

    /// <summary>Whether the candidate earned enough rubric points for the level.</summary>
    public bool HasPoints => Points.Share >= ShareNeeded;

    /// <summary>Whether the deep dives are deep enough.</summary>
    public bool HasDepth => Dives >= DivesNeeded;

    /// <summary>Whether the curveballs of a legacy round were answered well enough.</summary>
    public bool HasCurveballs => !Review.IsLegacy || Parts >= PartsNeeded;

    /// <summary>The estimates, predictions, and fixes, and how many of them were right.</summary>
    public Tally Tested => Tally.Of(Review.Tests.Select(test => test.IsPassed ? 1.0 : 0));

    /// <summary>The number of curveball fixes, and how many were correct.</summary>
    public Tally Fixes =>
        Tally.Of(Review.Tests.Where(test => test.Kind == TestKind.Fix).Select(test => test.IsPassed ? 1.0 : 0));

    /// <summary>Whether enough of the tests passed, including at least half of the fixes.</summary>
    public bool HasTests => Review.IsLegacy || (Tested.Share >= ShareNeeded && Fixes.Share >= 0.5);

    /// <summary>Whether few enough red flags are open.</summary>
    public bool HasFewFlags => Flags <= FlagsAllowed;

    /// <summary>
    /// The hiring decision. Any yes requires the tests, a drawing, and depth. Missing one other criterion gives a lean
    /// yes.
    /// </summary>
    public HiringBarDecision Decision => new[] { HasPoints, HasCurveballs, HasFewFlags }.Count(isMet => !isMet) switch
    {
        _ when !HasTests || Review.LacksDrawing || !HasDepth => HiringBarDecision.NotYet,
        0 => HiringBarDecision.Yes,
        1 => HiringBarDecision.LeanYes,
        _ => HiringBarDecision.NotYet,
    };
}

/// <summary>What a hiring manager would say for one level.</summary>
public enum HiringBarDecision
{
    /// <summary>No hire at this level.</summary>
    NotYet,

    /// <summary>A hire, with one doubt.</summary>
    LeanYes,

    /// <summary>A hire.</summary>
    Yes,
}
