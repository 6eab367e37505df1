using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>The results of one stage of a mock interview.</summary>
/// <param name="Stage">The stage, with its model answer.</param>
/// <param name="BeganAt">When the stage began, or null if it wasn't reached.</param>
/// <param name="Taken">How long it took.</param>
/// <param name="Planned">How long it was meant to take.</param>
/// <param name="Points">The stage's rubric points and their grades.</param>
/// <param name="Drills">The stage's drills and the candidate's responses.</param>
/// <param name="Broken">The candidate's design claims that a run disproved.</param>
public sealed record ReportedStage(
    MockStage Stage,
    DateTimeOffset? BeganAt,
    TimeSpan Taken,
    TimeSpan Planned,
    ImmutableArray<ReportedPoint> Points,
    ImmutableArray<ThrownDrill> Drills,
    ImmutableArray<BrokenClaim> Broken)
{
    /// <summary>The number of rubric points that were graded, and how many were met.</summary>
    public Tally Graded => MockGrades.Sum(Points.Select(point => point.EffectiveGrade));

    /// <summary>Whether it is certain that fewer than half of the points are met.</summary>
    public bool IsWeak => (Graded.Count - Graded.Sum) * 2 > Points.Length;
}

/// <summary>A rubric point and its grades.</summary>
/// <param name="Place">Its place in the mock interview.</param>
/// <param name="Text">What a good candidate does.</param>
/// <param name="Candidate">Whether the candidate graded the point as met, or null if they didn't grade it.</param>
/// <param name="Interviewer">Whether the interviewer graded the point as met, or null if they didn't grade it.</param>
/// <param name="Evidence">The candidate's quote that supports the interviewer's grade, or empty.</param>
/// <param name="Found">The passage in which the candidate seems to cover it, if any.</param>
public sealed record ReportedPoint(
    MockPlace Place,
    RichText Text,
    bool? Candidate,
    bool? Interviewer,
    string Evidence,
    string? Found)
{
    /// <summary>The grade that counts toward the score, or null if the point doesn't count.</summary>
    public required bool? EffectiveGrade { get; init; }

    /// <summary>Whether the point counts as missed only because it wasn't checked off.</summary>
    public bool IsMissedByDefault { get; init; }

    /// <summary>Whose grades make up the score.</summary>
    public MockRole ScoredBy { get; init; }

    /// <summary>One participant's grade.</summary>
    public bool? GetGrade(MockRole role) => role == MockRole.Candidate ? Candidate : Interviewer;
}

/// <summary>A drill that the candidate predicted, or saw run.</summary>
/// <param name="Prompt">The drill, with what its run shows.</param>
/// <param name="Words">What the candidate expected before the run was shown; may be empty.</param>
public sealed record ThrownDrill(MockPrompt Prompt, string Words)
{
    /// <summary>The first fix that the candidate chose, if any.</summary>
    public FixChoice? Fix { get; init; }
}

/// <summary>A claim about the candidate's own design that does not hold.</summary>
/// <param name="Says">The claim.</param>
/// <param name="Run">The scenario and settings of a run that breaks it.</param>
public sealed record BrokenClaim(string Says, string Run);
