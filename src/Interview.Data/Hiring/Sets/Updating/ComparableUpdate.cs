using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Derives a test's scoring after a comparable update: its map, points, and corrections.</summary>
internal static class ComparableUpdate
{
    /// <summary>Compares the key of each edited question with those that the test has had for it.</summary>
    public static List<UpdatedKey> ListKeys(StoredAttempts stored, PendingEdits pending, Guid decisionId)
    {
        var updated = pending.Questions.Aggregate(stored, AddText);
        return
        [
            .. from edit in pending.Questions
               where edit.Summary.Effect != EditEffect.None && edit.After is not (OpenQuestion or CodeQuestion)
               let original = updated.Texts[stored.Map.GetOriginalHash(edit.Before.ContentHash)]
               select new UpdatedKey(updated.GetHistory(original), decisionId),
        ];
    }

    /// <summary>Returns the attempts as they're scored after the update.</summary>
    /// <param name="removed">The original texts of the questions that the update removes.</param>
    public static StoredAttempts Apply(
        StoredAttempts stored, PendingEdits pending, List<KeyReach> keys, List<Question> removed, Guid decisionId)
    {
        var updated = pending.Questions.Aggregate(UpdateRows(stored, pending.Rows), AddText);
        foreach (var key in keys.Where(key => key.AddsCorrection))
        {
            updated = updated with { Corrections = updated.Corrections.SetItem(key.OriginalHash, key.Corrections) };
        }

        foreach (var question in removed)
        {
            updated = Exclude(updated, question, decisionId);
        }

        return updated;
    }

    /// <summary>Returns a typed passing score that's the same percentage of the new total.</summary>
    public static double? ScalePassingScore(StoredAttempts stored, SetSnapshot updated)
    {
        return stored.Assessment.PassingScore * (SumPoints(updated) / SumPoints(stored.Set));

        static double SumPoints(SetSnapshot set) => SetSlot.ListForSet(set).Sum(slot => slot.Points);
    }

    /// <summary>Lists the candidates whose total or group changes.</summary>
    public static CorrectionPreview Compare(Cohort before, StoredAttempts after)
    {
        var newAttempts = after.Rescore(before.Attempts, before.Stored);
        var oldScores = before.CohortScores;
        var newScores = new CohortScores(after, newAttempts, before.Estimates);
        var changes = before.Attempts.Zip(newAttempts)
            .Where(pair => pair.First is { Candidate: not null, IsTrial: false })
            .OrderBy(pair => pair.First.Candidate!.Number)
            .Select(pair => ScoreChange.Between(pair.First, pair.Second) with
            {
                Groups = (oldScores.FindGroup(pair.First), newScores.FindGroup(pair.Second)),
            })
            .Where(change => change.ChangesScore || change.ChangesGroup);
        return new CorrectionPreview(after.Assessment.Terms.Title, [.. changes], Kept: [])
        {
            Scales = (before.Scale, ScoreScale.Of(after.Slots, newScores, before.Estimates)),
        };
    }

    private static StoredAttempts UpdateRows(StoredAttempts stored, RowComparison rows)
    {
        var originals = rows.Kept.ConvertAll(pair => stored.Map.GetOriginalRow(pair.Before.Index));
        var points = stored.Set.ListRows().ConvertAll(row => row.Points);
        foreach (var (original, pair) in originals.Zip(rows.Kept))
        {
            points[original] = pair.After.Points;
        }

        var map = stored.Map with { Rows = [.. originals], Points = [.. points] };
        var set = map.ApplyPoints(stored.Set);
        var test = stored.Assessment with { PassingScore = ScalePassingScore(stored, set) };
        return stored with { Map = map, Set = set, Assessment = test };
    }

    private static StoredAttempts AddText(StoredAttempts stored, QuestionEdit edit)
    {
        var original = stored.Map.GetOriginalHash(edit.Before.ContentHash);
        var text = new UpdatedText(edit.After.Id, edit.After.ContentHash, original);
        var texts = new Dictionary<string, Question>(stored.Texts, StringComparer.Ordinal)
        {
            [edit.Before.ContentHash] = edit.Before,
            [edit.After.ContentHash] = edit.After,
        };
        return stored with { Map = stored.Map with { Texts = stored.Map.Texts.Add(text) }, Texts = texts };
    }

    private static StoredAttempts Exclude(StoredAttempts stored, Question original, Guid decisionId)
    {
        var corrections = stored.GetCorrections(original.ContentHash);
        var kept = corrections.RemoveAll(correction => correction.IsLeftOut);
        var exclusion = Correction.CreateExclusion(kept.LastOrDefault()?.Text ?? original);
        var entry = corrections.FirstOrDefault(correction => correction.IsLeftOut)?.Entry
            ?? exclusion.Entry with { Reason = "It was removed from the set.", DecisionId = decisionId };
        var updated = kept.Add(exclusion with { Entry = entry with { IsRemoved = true } });
        return stored with { Corrections = stored.Corrections.SetItem(original.ContentHash, updated) };
    }
}
