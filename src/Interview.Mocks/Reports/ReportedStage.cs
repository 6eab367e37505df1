using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>How a stage of a mock interview went.</summary>
/// <param name="Stage">The stage, worked out.</param>
/// <param name="BeganAt">When it began; null where it was not reached.</param>
/// <param name="Taken">How long it took.</param>
/// <param name="Planned">How long it was meant to take.</param>
/// <param name="Points">What a good candidate does in it, and how that was marked.</param>
/// <param name="Curveballs">What broke the system in it, and what the candidate made of that.</param>
/// <param name="Broken">What the candidate claimed about the design, and a run contradicts.</param>
public sealed record ReportedStage(
    MockStage Stage,
    DateTimeOffset? BeganAt,
    TimeSpan Taken,
    TimeSpan Planned,
    ImmutableArray<ReportedPoint> Points,
    ImmutableArray<ThrownCurveball> Curveballs,
    ImmutableArray<BrokenClaim> Broken)
{
    /// <summary>How many points are marked, and how many of them are met.</summary>
    public Tally Marked => MockGrades.Sum(Points.Select(point => point.Counted));

    /// <summary>Whether it is certain that fewer than half of the points are met.</summary>
    public bool IsWeak => (Marked.Count - Marked.Sum) * 2 > Points.Length;
}

/// <summary>A point of a rubric, and how it was marked.</summary>
/// <param name="Place">Its place in the mock interview.</param>
/// <param name="Text">What a good candidate does.</param>
/// <param name="Candidate">Whether the candidate says that it is met; null where they did not mark it.</param>
/// <param name="Interviewer">Whether the partner says so.</param>
/// <param name="Evidence">The candidate's words that the partner's mark rests on; empty where it names none.</param>
/// <param name="Found">The passage in which the candidate seems to cover it, if any.</param>
public sealed record ReportedPoint(
    MockPlace Place,
    RichText Text,
    bool? Candidate,
    bool? Interviewer,
    string Evidence,
    string? Found)
{
    /// <summary>The mark that counts; null where there is none.</summary>
    public bool? Counted => MockGrades.GetEffectiveGrade(Candidate, Interviewer);

    /// <summary>One participant's grade.</summary>
    public bool? GetGrade(MockRole role) => role == MockRole.Candidate ? Candidate : Interviewer;
}

/// <summary>A curveball that the candidate predicted, or saw run.</summary>
/// <param name="Prompt">The curveball, with what its run shows.</param>
/// <param name="Words">What the candidate expected before the run was shown; may be empty.</param>
/// <param name="IsRepaired">In a legacy round, whether the candidate repaired what broke. Otherwise null.</param>
public sealed record ThrownCurveball(MockPrompt Prompt, string Words, bool? IsRepaired)
{
    /// <summary>The first fix that the candidate chose, if any.</summary>
    internal FixChoice? Fix { get; init; }
}

/// <summary>A claim about the candidate's own design that does not hold.</summary>
/// <param name="Says">The claim.</param>
/// <param name="Run">The scenario and settings of a run that breaks it.</param>
public sealed record BrokenClaim(string Says, string Run);
