using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Hiring.Reports;

/// <summary>
/// Holds all attempts at an assessment and previews how corrections to one question would affect them.
/// </summary>
/// <param name="Asked">The question as candidates were asked it.</param>
/// <param name="Cohort">The attempts, as they're scored now.</param>
internal sealed record CorrectionPlanner(Question Asked, Cohort Cohort)
{
    public StoredAttempts Stored => Cohort.Stored;

    /// <summary>The question's corrections so far, the oldest first.</summary>
    public ImmutableArray<Correction> Corrections => Stored.GetCorrections(Asked.ContentHash);

    /// <summary>The version of the question currently used for grading.</summary>
    public Question GradingVersion => Corrections is [.., var last] ? last.Text : Asked;

    /// <summary>For an undo, the candidates whose decision is older than the correction.</summary>
    public HashSet<Guid> DecidedEarlier { get; init; } = [];

    /// <summary>The number of attempts that are still running, by the hash of each text that they have.</summary>
    public Dictionary<string, int> Running { get; init; } = [];

    private KeyHistory History => Stored.GetHistory(Asked);

    /// <summary>Returns the next correction with its effects, or null if the request doesn't amount to one.</summary>
    public (Correction Next, CorrectionPreview Preview)? PlanNext(CorrectionRequest request, Question? today)
    {
        if (History.IsLeftOut)
        {
            return null;
        }

        var before = Cohort.DrawVariants([Asked.ContentHash]);
        if (request.LeavesOut)
        {
            var exclusion = Correction.CreateExclusion(GradingVersion);
            return Stored.Slots.Length > 1 ? (exclusion, BuildPreview(before, Corrections.Add(exclusion), null)) : null;
        }

        if (request.Key is null && request.CorrectedHash == GradingVersion.ContentHash)
        {
            return PlanReview(before, request);
        }

        var correction = request.Key is null ? CreateTextChange(request, today) : CreateKeyChange(request, request.Key);
        return correction is null ? null : PlanRescoring(before, correction, request);
    }

    public CorrectionPreview PreviewUndo() =>
        BuildPreview(Cohort.DrawVariants([Asked.ContentHash]), Corrections[..^1], added: null);

    /// <summary>Lists the candidates whose answer doesn't fit the corrected text, and so keeps its score.</summary>
    private static ImmutableArray<ScoreChange> ListUnmapped(
        List<Comparison> comparisons, KeyHistory history, Correction added) =>
    [
        .. from comparison in comparisons
           where comparison.New is { Asked.Response: not null } answer
               && !comparison.Change.ChangesScore
               && answer.Scoring.Correction != added
               && history.FindKey(answer.Asked.Question).Correction == added
           select comparison.Change,
    ];

    /// <summary>Returns the saved answer, or null if it's missing, written, or code.</summary>
    private static ScoredAnswer? FindAutoGradedAnswer(AttemptItem? item)
    {
        var saved = item?.Asked;
        return saved is { Response: not null, Question: not (OpenQuestion or CodeQuestion) } ? saved : null;
    }

    /// <summary>Describes the corrected parse of a saved answer, or returns null if it doesn't differ.</summary>
    private static string? DescribeReread(ScoredAnswer? saved, string? reread)
    {
        if (saved is null || reread is null || reread == saved.Response)
        {
            return null;
        }

        return saved.Question.Describe(reread).Plain;
    }

    private Correction? CreateKeyChange(CorrectionRequest request, IReadOnlySet<int> key)
    {
        var current = History.FindCurrent();
        var isOutdated = request.CorrectedHash.Length > 0 && request.CorrectedHash != current.ContentHash;
        if (isOutdated || current is not SingleChoiceQuestion { Family: null } choice)
        {
            return null;
        }

        var isValid = key.Count > 0 && key.All(index => index >= 0 && index < choice.OptionCount);
        return isValid && !key.SetEquals(History.ListCorrectOptions(choice)) ? Correction.Create(choice, key) : null;
    }

    private Correction? CreateTextChange(CorrectionRequest request, Question? published)
    {
        if (published is null or OpenQuestion or CodeQuestion || published.Kind != Asked.Kind)
        {
            return null;
        }

        return request.CorrectedHash == published.ContentHash ? Correction.Create(published, key: null) : null;
    }

    /// <summary>Applies the latest key again, to more wordings, or to answers that may have a wrong score.</summary>
    private (Correction Next, CorrectionPreview Preview)? PlanReview(
        List<GradedAttempt> before, CorrectionRequest request)
    {
        if (GradingVersion is OpenQuestion or CodeQuestion)
        {
            return null;
        }

        var hasMisscoredAnswer = before.Exists(attempt => FindAnswer(attempt)?.Scoring.IsMisscored == true);
        var correction = Correction.Create(GradingVersion, History.LastRescoring?.Entry.Key);
        correction = correction with { Entry = correction.Entry with { IsReview = hasMisscoredAnswer } };
        var (next, preview) = PlanRescoring(before, correction, request);
        if (!hasMisscoredAnswer && preview.EarlierTexts.IsEmpty)
        {
            return null;
        }

        var isConfirmed = preview.EarlierTexts.Any(text => text.IsConfirmed);
        return (next, preview with { CanApply = hasMisscoredAnswer || isConfirmed });
    }

    private (Correction Next, CorrectionPreview Preview) PlanRescoring(
        List<GradedAttempt> before, Correction correction, CorrectionRequest request)
    {
        var history = History;
        var asked = new AskedTexts(Stored.Assessment.Id, before, Running);
        var rescoring = new Rescoring(history, correction);

        // Those who haven't started get the latest wording, so it counts even if no one has seen it yet.
        var texts = rescoring.ListOtherWordings()
            .Where(wording => TextComparison.IsSameWording(history.Latest, wording)
                || asked.Includes(rescoring.ListHashes(wording)))
            .Select(wording => rescoring.Compare(wording, asked, request.Choices))
            .ToImmutableArray();
        var next = rescoring.Confirm(texts);
        return (next, BuildPreview(before, Corrections.Add(next), next) with
        {
            EarlierTexts = texts,
            CanApply = texts.Any(text => text.IsConfirmed) || rescoring.ListHashes(correction.Text).Count > 0,
        });
    }

    private AttemptItem? FindAnswer(GradedAttempt attempt) =>
        attempt.Items.FirstOrDefault(item => item.ContentHash == Asked.ContentHash);

    private CorrectionPreview BuildPreview(
        List<GradedAttempt> before, ImmutableArray<Correction> corrections, Correction? added)
    {
        var changed = Stored with { Corrections = Stored.Corrections.SetItem(Asked.ContentHash, corrections) };
        var after = changed.Rescore(before, [Asked.ContentHash], drawsVariants: true);
        var scoresBefore = Cohort.CohortScores;
        var scoresAfter = new CohortScores(changed, after, Cohort.Estimates);
        var comparisons = before.Zip(after)
            .Where(pair => pair.First is { Candidate: not null, IsTrial: false })
            .OrderBy(pair => pair.First.Candidate!.Number)
            .Select(pair => new Comparison(
                Change: ComputeScoreChange(pair.First, pair.Second) with
                {
                    Groups = (scoresBefore.FindGroup(pair.First), scoresAfter.FindGroup(pair.Second)),
                },
                New: FindAnswer(pair.Second)))
            .ToList();
        var changes = comparisons.Select(comparison => comparison.Change)
            .Where(change => change.ChangesScore || change.ChangesGroup);
        return new CorrectionPreview(
            Asked.Title,
            Changes: [.. changes],
            Kept: added is null ? [] : ListUnmapped(comparisons, changed.GetHistory(Asked), added))
        {
            Scales = (Before: Cohort.Scale, After: ScoreScale.Of(changed.Slots, scoresAfter, Cohort.Estimates)),
        };
    }

    private ScoreChange ComputeScoreChange(GradedAttempt before, GradedAttempt after)
    {
        var candidate = before.Candidate!;
        var answerBefore = FindAnswer(before);
        var answerAfter = FindAnswer(after);
        var saved = FindAutoGradedAnswer(answerBefore);
        return ScoreChange.Between(before, after) with
        {
            Answer = saved?.Question.Describe(saved.Response!).Plain ?? "",
            Meant = DescribeReread(saved, answerBefore?.Scoring.Reread),
            Before = (answerBefore?.Score ?? 0) * (answerBefore?.Points ?? 0),
            After = (answerAfter?.Score ?? 0) * (answerAfter?.Points ?? 0),
            KeepsDecision = candidate.Name is null || DecidedEarlier.Contains(candidate.Id),
        };
    }

    /// <summary>A candidate's answer after a change to the corrections.</summary>
    private sealed record Comparison(ScoreChange Change, AttemptItem? New);
}
