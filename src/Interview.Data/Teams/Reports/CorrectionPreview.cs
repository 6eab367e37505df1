using System.Collections.Immutable;

namespace Interview.Data.Teams.Reports;

/// <summary>What a correction would do, or undoing one.</summary>
/// <param name="Title">The question's title.</param>
/// <param name="Reworded">The parts about which the team has to say whether they are still the same.</param>
/// <param name="Changes">The candidates whose score changes, by number.</param>
/// <param name="Kept">The candidates whose answer doesn't fit the corrected text, and so keeps its score.</param>
public sealed record CorrectionPreview(
    string Title,
    ImmutableArray<RewordedPart> Reworded,
    ImmutableArray<ScoreChange> Changes,
    ImmutableArray<ScoreChange> Kept);

/// <summary>A part whose words aren't in the corrected text.</summary>
/// <param name="Part">The part as it was asked.</param>
/// <param name="Choices">The new parts that may be the same.</param>
public sealed record RewordedPart(QuestionPart Part, ImmutableArray<QuestionPart> Choices);

/// <summary>What becomes of a candidate's points for one question.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Name">Their name.</param>
/// <param name="Decision">What was decided about them.</param>
/// <param name="Answer">Their answer in words, as it was saved.</param>
/// <param name="Meant">The same as it's read today, where that is another one; else null.</param>
/// <param name="Before">The points that it has.</param>
/// <param name="After">The points that it would have.</param>
public sealed record ScoreChange(
    Guid Candidate, string Name, Decision Decision, string Answer, string? Meant, double Before, double After);
