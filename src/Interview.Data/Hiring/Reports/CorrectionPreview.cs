using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;

namespace Interview.Data.Hiring.Reports;

/// <summary>A preview of the effects of applying or undoing a correction.</summary>
/// <param name="Title">The question's title.</param>
/// <param name="Changes">The candidates whose score or group changes, by number.</param>
/// <param name="Kept">The candidates whose answer doesn't fit the corrected text, and so keeps its score.</param>
public sealed record CorrectionPreview(
    string Title, ImmutableArray<ScoreChange> Changes, ImmutableArray<ScoreChange> Kept)
{
    /// <summary>The other wordings that candidates saw. The changes include only those that are confirmed.</summary>
    public ImmutableArray<EarlierText> EarlierTexts { get; init; } = [];

    /// <summary>False if the correction reaches no wording until one is confirmed.</summary>
    public bool CanApply { get; init; } = true;

    /// <summary>The passing score and maximum score, before and after.</summary>
    public required (ScoreScale Before, ScoreScale After) Scales { get; init; }
}

/// <summary>A part of a question whose wording doesn't appear in the corrected version.</summary>
/// <param name="Part">The part as it was asked.</param>
/// <param name="Choices">The new parts that may be the same.</param>
public sealed record RewordedPart(QuestionPart Part, ImmutableArray<QuestionPart> Choices);

/// <summary>A correction's effect on a candidate's points for one question.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Answer">The saved answer as plain text; empty if it's missing, written, or code.</param>
/// <param name="Meant">The answer as parsed today if that differs; otherwise, null.</param>
/// <param name="Before">The answer's current points.</param>
/// <param name="After">The answer's points after the change.</param>
public sealed record ScoreChange(
    Guid Candidate, string Name, Decision Decision, string Answer, string? Meant, double Before, double After)
{
    private const double RoundingTolerance = 1e-9;

    /// <summary>The candidate's total points, before and after.</summary>
    public (double Before, double After) Totals { get; init; }

    /// <summary>The candidate's position relative to the passing score, before and after.</summary>
    public (ScoreGroup? Before, ScoreGroup? After) Groups { get; init; }

    /// <summary>Whether the total changes by more than rounding.</summary>
    public bool ChangesScore => Math.Abs(Totals.After - Totals.Before) > RoundingTolerance;

    /// <summary>Whether the candidate moves to a different score group.</summary>
    public bool ChangesGroup => Groups is ({ } before, { } after) && before != after;

    /// <summary>The last decision sent to the candidate, if any.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>Whether the change goes against the decision, and their new group doesn't confirm it.</summary>
    public bool ReopensDecision => !KeepsDecision && Decision switch
    {
        Decision.Advance => GetDirection() < 0 && Groups.After != ScoreGroup.Above,
        Decision.Decline => GetDirection() > 0 && Groups.After != ScoreGroup.Below,
        _ => false,
    };

    /// <summary>Whether they withdrew, or an undo restores the score that the decision was based on.</summary>
    internal bool KeepsDecision { get; init; }

    /// <summary>The change in their share of the points. Going from 20 of 20 to 19 of 19 is no loss.</summary>
    internal double ShareChange { get; init; }

    /// <summary>Compares an attempt's totals, without naming an answer.</summary>
    internal static ScoreChange Between(GradedAttempt before, GradedAttempt after)
    {
        var candidate = before.Candidate!;
        var name = candidate.Name ?? $"Candidate {candidate.Number}";
        return new(candidate.Id, name, candidate.Decision, Answer: "", Meant: null, before.Points, after.Points)
        {
            Totals = (before.Points, after.Points),
            ShareChange = (after.Tally.Share ?? 0) - (before.Tally.Share ?? 0),
            SentDecision = candidate.SentDecision,
            KeepsDecision = candidate.Name is null,
        };
    }

    /// <summary>Positive if the candidate is better off, and negative if they're worse off.</summary>
    private int GetDirection()
    {
        if (ChangesScore && Math.Abs(ShareChange) > RoundingTolerance)
        {
            return Math.Sign(ShareChange);
        }

        // The groups are declared from best to worst.
        return Groups is ({ } before, { } after) ? before - after : 0;
    }
}
