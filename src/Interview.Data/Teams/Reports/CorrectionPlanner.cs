using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Teams.Reports;

/// <summary>
/// Holds all attempts at an assessment and previews how corrections to one question would affect them.
/// </summary>
/// <param name="Asked">The question as candidates were asked it.</param>
/// <param name="Stored">The attempts.</param>
/// <param name="Estimates">The estimates that determine the passing score.</param>
internal sealed record CorrectionPlanner(Question Asked, StoredAttempts Stored, StoredEstimates Estimates)
{
    /// <summary>The question's corrections so far, the oldest first.</summary>
    public ImmutableArray<Correction> Corrections => Stored.GetCorrections(Asked.ContentHash);

    /// <summary>The version of the question currently used for grading.</summary>
    public Question GradingVersion => Corrections is [.., var last] ? last.Text : Asked;

    /// <summary>For an undo, the candidates whose decision is older than the correction.</summary>
    public HashSet<Guid> DecidedEarlier { get; init; } = [];

    /// <summary>Returns the next correction, or null if the request doesn't amount to one.</summary>
    public Correction? PlanNext(CorrectionRequest request, Question? today) => request switch
    {
        _ when Corrections is [.., { IsLeftOut: true }] => null,
        { LeavesOut: true } =>
            Stored.Slots.Length > 1 ? Correction.CreateExclusion(Corrections.Length + 1, GradingVersion) : null,
        { Key: { } key } => PlanKeyChange(key),
        _ => PlanTextChange(request, today),
    };

    public CorrectionPreview Preview(Correction correction) => BuildPreview(Corrections.Add(correction), correction);

    public CorrectionPreview PreviewUndo() => BuildPreview(Corrections[..^1], added: null);

    private Correction? PlanKeyChange(IReadOnlySet<int> key)
    {
        var now = Correction.FindAnswerKey(GradingVersion, Corrections);
        if (now is not null
            && key.Count > 0
            && key.All(place => place >= 0 && place < GradingVersion.OptionCount)
            && !key.SetEquals(now))
        {
            return Correction.CreateKeyChange(Corrections.Length + 1, (ChoiceQuestion)GradingVersion, key);
        }

        return null;
    }

    private Correction? PlanTextChange(CorrectionRequest request, Question? today)
    {
        var text = request.CorrectedHash != GradingVersion.ContentHash
            ? request.CorrectedHash == today?.ContentHash ? today : null
            : Stored.Grade(drawsVariants: false).Exists(attempt => FindAnswer(attempt)?.Scoring.IsMisscored == true)
                ? GradingVersion
                : null;
        return text is not (null or OpenQuestion or CodeQuestion) && text.Kind == Asked.Kind
            ? Correction.CreatePending(Corrections.Length + 1, text, request.Same)
            : null;
    }

    private AttemptItem? FindAnswer(GradedAttempt attempt) =>
        attempt.Items.FirstOrDefault(item => item.ContentHash == Asked.ContentHash);

    private CorrectionPreview BuildPreview(ImmutableArray<Correction> corrections, Correction? added)
    {
        var changed = Stored with { Corrections = Stored.Corrections.SetItem(Asked.ContentHash, corrections) };
        var before = Stored.Grade(drawsVariants: true);
        var after = changed.Grade(drawsVariants: true);
        var was = new CohortScores(Stored, before, Estimates);
        var will = new CohortScores(changed, after, Estimates);
        var all = before.Zip(after)
            .Where(pair => pair.First is { Candidate: not null, IsTrial: false })
            .OrderBy(pair => pair.First.Candidate!.Number)
            .Select(pair => (
                Change: ComputeScoreChange(pair.First, pair.Second) with
                {
                    Groups = (was.FindGroup(pair.First), will.FindGroup(pair.Second)),
                },
                Old: FindAnswer(pair.First)?.Scoring,
                New: FindAnswer(pair.Second)))
            .ToList();
        var text = added is { ChangesText: true } ? added : null;
        return new CorrectionPreview(
            Asked.Title,
            [
                .. all.SelectMany(entry => (text is null ? null : entry.Old?.CreateMapper(text))?.Reworded ?? [])
                    .DistinctBy(part => part.Part.Place).OrderBy(part => part.Part.Place),
            ],
            [.. all.Select(entry => entry.Change).Where(change => change.ChangesScore || change.ChangesGroup)],
            [
                .. all.Where(
                    entry => text is not null && entry.Old?.Saved.Response is not null && !entry.Change.ChangesScore)
                    .Where(entry => entry.New!.Question.ContentHash != text!.Text.ContentHash)
                    .Select(entry => entry.Change),
            ])
        {
            Scales = (ScoreScale.Of(Stored.Slots, was, Estimates), ScoreScale.Of(changed.Slots, will, Estimates)),
        };
    }

    private ScoreChange ComputeScoreChange(GradedAttempt before, GradedAttempt after)
    {
        var candidate = before.Candidate!;
        var old = FindAnswer(before);
        var changed = FindAnswer(after);
        var saved = old?.Scoring.Saved is { Response: not null, Question: not (OpenQuestion or CodeQuestion) } given
            ? given
            : null;
        return new ScoreChange(
            candidate.Id,
            candidate.Name ?? $"Candidate {candidate.Number}",
            candidate.Decision,
            saved?.Question.Describe(saved.Response!).Plain ?? "",
            old?.Scoring.Reread is { } meant && meant != saved?.Response ? saved?.Question.Describe(meant).Plain : null,
            (old?.Score ?? 0) * (old?.Points ?? 0),
            (changed?.Score ?? 0) * (changed?.Points ?? 0))
        {
            Totals = (before.Points, after.Points),
            ShareChange = (after.Tally.Share ?? 0) - (before.Tally.Share ?? 0),
            SentDecision = candidate.SentDecision,
            KeepsDecision = candidate.Name is null || DecidedEarlier.Contains(candidate.Id),
        };
    }
}
