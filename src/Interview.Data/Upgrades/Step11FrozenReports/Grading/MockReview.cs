using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Mocks.Sessions;
using Interview.Practice;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>A solo mock's graded rubric points, red flags, deep dives, and tests.</summary>
/// <param name="Points">The points of the rubric that the session could show, in order.</param>
/// <param name="Flags">The red flags that the interviewer raised.</param>
/// <param name="Dives">The deep dives that count.</param>
/// <param name="Drills">The drills of a legacy session.</param>
internal sealed record MockReview(
    ImmutableArray<GradedPoint> Points,
    ImmutableArray<GradedFlag> Flags,
    ImmutableArray<GradedDive> Dives,
    [property: JsonPropertyName("curveballs")] ImmutableArray<GradedDrill> Drills)
{
    /// <summary>The estimates, predictions, and fixes that the app graded.</summary>
    public ImmutableArray<TestedAnswer> Tests { get; init; } = [];

    /// <summary>The tests that weren't repeats, and how many of them passed.</summary>
    internal Tally Tested => Tally.Of(Tests.Where(test => !test.IsRepeat).Select(test => test.IsPassed ? 1.0 : 0));

    internal Tally SelfAssessed => Tally.Of(Points.Where(point => point.IsWeighed).Select(point => point.Score));

    /// <summary>The points available and earned, for one stage or all of them.</summary>
    public Tally ComputeScore(int? stage = null) =>
        Tally.Of(Points.Where(point => stage is null || point.Place.Stage == stage).Select(point => point.Score));
}

/// <summary>A graded rubric point.</summary>
/// <param name="Place">Its place in the mock.</param>
/// <param name="Proof">The evidence that meets the point, or null if there is none.</param>
/// <param name="IsCorrected">Whether the candidate has confirmed or rejected it.</param>
/// <param name="Lack">The report's wording if the point isn't met.</param>
/// <param name="Topic">The topic to study if the point isn't met, or null if the script names none.</param>
internal sealed record GradedPoint(MockPlace Place, GradeEvidence? Proof, bool IsCorrected, string Lack, string? Topic)
{
    /// <summary>Whether the point is self-assessed. Clarify points and tested points aren't.</summary>
    public bool IsWeighed { get; init; }

    /// <summary>Whether a test decides it, so that the candidate can't change it.</summary>
    public bool IsTested { get; init; }

    internal bool IsPending { get; init; }

    /// <summary>The passage that the listener or a model found. It doesn't count until it's confirmed.</summary>
    internal GradeEvidence? Suggestion { get; init; }

    /// <summary>The score: 1 if met unprompted, 0.5 if met after the interviewer asked, or else 0.</summary>
    public double Score => Proof switch { null => 0, { IsHelped: true } => 0.5, _ => 1 };
}

/// <summary>A red flag.</summary>
/// <param name="Id">The ID that corrections refer to.</param>
/// <param name="Proof">The quote that raised the flag.</param>
/// <param name="IsRemoved">Whether the candidate says that they didn't mean it.</param>
/// <param name="Lack">What the report says about it.</param>
/// <param name="Topic">The topic to study.</param>
internal sealed record GradedFlag(string Id, GradeEvidence Proof, bool IsRemoved, string Lack, string Topic)
{
    /// <summary>Whether the candidate has yet to confirm or reject it.</summary>
    public bool IsPending { get; init; }

    internal bool Counts => !IsPending && !IsRemoved;
}

/// <summary>A deep dive, and how deep the answer went.</summary>
/// <param name="Number">The dive's index in its stage.</param>
internal sealed record GradedDive(int Number)
{
    /// <summary>The pick value for "none of the answers is close".</summary>
    public const int None = -1;

    /// <summary>Whether enough was said to compare it with an answer.</summary>
    public bool CanPick { get; init; }

    /// <summary>
    /// The highest <see cref="InterviewLevel"/> that was marked, or <see cref="None"/>. Null until the review.
    /// </summary>
    public int? Pick { get; init; }

    /// <summary>All levels that were marked. Up to data format 5, there was only <see cref="Pick"/>.</summary>
    public ImmutableArray<int> Picks { get; init; } = [];

    /// <summary>The level that counts for the next steps.</summary>
    public int Depth { get; init; }

    internal bool IsMarked(int level) => Pick == level || Picks.Contains(level);
}

/// <summary>What the answer to a drill covered.</summary>
/// <param name="Number">The drill's index.</param>
/// <param name="Cause">The evidence that the candidate explained the cause, or null.</param>
/// <param name="Fix">The evidence for the fix, or null.</param>
/// <param name="Price">The evidence for the fix's trade-off, or null.</param>
internal sealed record GradedDrill(int Number, GradeEvidence? Cause, GradeEvidence? Fix, GradeEvidence? Price);
