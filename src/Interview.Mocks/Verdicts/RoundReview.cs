using System.Collections.Immutable;
using Interview.Mocks.Rounds;
using Interview.Practice;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Verdicts;

/// <summary>A solo round's graded rubric points, red flags, deep dives, and tests.</summary>
/// <param name="Points">The points of the rubric that the round could show, in order.</param>
/// <param name="Flags">The red flags that the interviewer raised.</param>
/// <param name="Dives">The deep dives that count.</param>
/// <param name="Curveballs">The curveballs of a legacy round.</param>
public sealed record RoundReview(
    ImmutableArray<GradedPoint> Points,
    ImmutableArray<GradedFlag> Flags,
    ImmutableArray<GradedDive> Dives,
    ImmutableArray<GradedCurveball> Curveballs)
{
    /// <summary>Whether it's from data format 3, where phrase matches counted without being confirmed.</summary>
    internal bool IsLegacy { get; init; }

    internal bool LacksDrawing { get; init; }

    internal ImmutableArray<TestedAnswer> Tests { get; init; } = [];

    internal ImmutableArray<CandidatePassage> Passages { get; init; } = [];

    /// <summary>The points available and earned, for one stage or all of them.</summary>
    public Tally ComputeScore(int? stage = null) =>
        Tally.Of(Points.Where(point => point.Place.Stage == (stage ?? point.Place.Stage)).Select(point => point.Score));

    internal GradedPoint? FindSelfAssessedPoint(string? id) =>
        Points.FirstOrDefault(point => $"{point.Place}" == id && !point.IsTested);

    /// <summary>The requested step if it exists, or else the first pending one, if any.</summary>
    internal string? FindStep(string? requested) =>
        FindSelfAssessedPoint(requested) is not null || ListSteps().Any(step => step.Id == requested)
            ? requested
            : ListSteps().FirstOrDefault(step => step.IsPending).Id;

    /// <summary>The steps of the candidate's review in order: points, red flags, and deep dives.</summary>
    internal ImmutableArray<(string Id, bool IsPending)> ListSteps() =>
    [
        .. Points.Where(point => point.IsPending || point.IsCorrected)
            .Select(point => ($"{point.Place}", point.IsPending)),
        .. Flags.Select(flag => (flag.Id, flag.IsPending)),
        .. Dives.Where(dive => dive.CanPick).Select(dive => (dive.Id, dive.Pick is null)),
    ];
}

/// <summary>A graded rubric point.</summary>
/// <param name="Place">Its place in the mock.</param>
/// <param name="Proof">The evidence that meets the point, or null if there is none.</param>
/// <param name="IsCorrected">Whether the candidate has confirmed or rejected it.</param>
/// <param name="Lack">The verdict's wording if the point isn't met.</param>
/// <param name="Topic">The topic to study if the point isn't met, or null if the script names none.</param>
public sealed record GradedPoint(MockPlace Place, GradeEvidence? Proof, bool IsCorrected, string Lack, string? Topic)
{
    /// <summary>
    /// Whether the point counts toward the hiring bar's score. Clarify points and tested points don't.
    /// </summary>
    public bool IsWeighed { get; init; }

    /// <summary>Whether a test decides it, so that the candidate can't change it.</summary>
    internal bool IsTested { get; init; }

    internal bool IsPending { get; init; }

    /// <summary>What the listener or a model heard. It doesn't count until it's confirmed.</summary>
    internal GradeEvidence? Suggestion { get; init; }

    /// <summary>The score: 1 if met unprompted, 0.5 if met after the interviewer asked, or else 0.</summary>
    public double Score => Proof switch { null => 0, { IsHelped: true } => 0.5, _ => 1 };
}

/// <summary>A red flag.</summary>
/// <param name="Id">The ID that corrections refer to.</param>
/// <param name="Proof">The quote that raised the flag.</param>
/// <param name="IsRemoved">Whether the candidate says that they didn't mean it.</param>
/// <param name="Lack">What the verdict says about it.</param>
/// <param name="Topic">The topic to study.</param>
public sealed record GradedFlag(string Id, GradeEvidence Proof, bool IsRemoved, string Lack, string Topic)
{
    /// <summary>The mistake, as the script describes it.</summary>
    internal string Text { get; init; } = "";

    internal bool IsPending { get; init; }

    internal bool Counts => !IsPending && !IsRemoved;
}

/// <summary>A deep dive, and how deep the answer went.</summary>
/// <param name="Number">The dive's index in its stage.</param>
/// <param name="Prompt">The question, with a model answer for each level.</param>
/// <param name="Said">The candidate's lines in it.</param>
public sealed record GradedDive(int Number, MockPrompt Prompt, ImmutableArray<ReviewTranscriptLine> Said)
{
    /// <summary>The pick value for "none of the answers is close".</summary>
    public const int None = -1;

    internal string Id => FormattableString.Invariant($"dive-{Number}");

    /// <summary>Whether enough was said to compare it with an answer.</summary>
    public bool CanPick { get; init; }

    /// <summary>
    /// The <see cref="InterviewLevel"/> that the candidate picked, or <see cref="None"/>. Null until they pick.
    /// </summary>
    public int? Pick { get; init; }

    /// <summary>The level that a model suggests, if any.</summary>
    public int? Suggested { get; init; }

    /// <summary>Whether the transcript supports more than a mid-level answer.</summary>
    public bool IsBacked { get; init; }

    /// <summary>
    /// The effective level: the candidate's pick, capped at mid-level unless the transcript supports more.
    /// </summary>
    public int Depth => Math.Min(Pick ?? None, (int)(IsBacked ? InterviewLevel.Staff : InterviewLevel.Mid));
}

/// <summary>What the answer to a curveball covered.</summary>
/// <param name="Prompt">The curveball.</param>
/// <param name="Cause">The evidence that the candidate explained the cause, or null.</param>
/// <param name="Fix">The evidence for the fix, or null.</param>
/// <param name="Price">The evidence for the fix's trade-off, or null.</param>
public sealed record GradedCurveball(MockPrompt Prompt, GradeEvidence? Cause, GradeEvidence? Fix, GradeEvidence? Price)
{
    /// <summary>The number of parts covered (cause, fix, and trade-off), from 0 to 3.</summary>
    public int Score => new[] { Cause, Fix, Price }.Count(part => part is not null);
}

/// <summary>One line of the transcript in a round's report.</summary>
/// <param name="Number">The event number, used in links to the line.</param>
/// <param name="At">The elapsed time on the round's clock.</param>
/// <param name="Stage">The stage's index.</param>
/// <param name="By">Who said it.</param>
public sealed record ReviewTranscriptLine(int Number, TimeSpan At, int Stage, MockRole By, string Words);
