using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Code;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Judge;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Attempts as stored. Scores are derived from them, so other corrections can be previewed.</summary>
/// <param name="Attempts">Each attempt with its answers, by place and try.</param>
/// <param name="Texts">The questions that were asked or updated, by content hash.</param>
/// <param name="Corrections">Their corrections, the oldest first, by the same hash.</param>
internal sealed record StoredAttempts(
    AssessmentRow Assessment,
    SetSnapshot Set,
    List<(AttemptMetadata Sitting, List<SavedAnswer> Answers)> Attempts,
    Dictionary<string, Question> Texts,
    ImmutableDictionary<string, ImmutableArray<Correction>> Corrections)
{
    /// <summary>Maps the texts that updates introduced to those of <see cref="Set"/>.</summary>
    public VersionMap Map { get; init; } = VersionMap.Empty;

    /// <summary>The scored slots: all except those of excluded fixed questions.</summary>
    public ImmutableArray<SetSlot> Slots
    {
        get
        {
            var excluded = Set.Items
                .Where(item => GetCorrections(item.ContentHash) is [.., { IsLeftOut: true }])
                .Select(item => item.Question)
                .ToList();
            return SetSlot.ListForSet(Set).RemoveAll(slot => excluded.Exists(slot.Part.IsQuestion));
        }
    }

    public ImmutableArray<Correction> GetCorrections(string hash) => Corrections.GetValueOrDefault(hash, []);

    /// <summary>Returns the texts and keys of one of <see cref="Set"/>'s questions.</summary>
    public KeyHistory GetHistory(Question original)
    {
        var updates = Map.Texts.Where(text => text.OriginalHash == original.ContentHash)
            .Select(text => (text, Texts[text.Hash]));
        return new KeyHistory(original, [.. updates], GetCorrections(original.ContentHash));
    }

    /// <summary>Returns an answer with the score that it was saved with.</summary>
    public ScoredAnswer ReadAnswer(SavedAnswer answer, bool needsVariant)
    {
        var asked = Texts[answer.ContentHash];
        return new ScoredAnswer(
            needsVariant ? asked.Draw(unchecked((ulong)answer.Seed)) : asked,
            answer.Response == AttemptRow.GaveUp ? null : answer.Response,
            answer.Score ?? 0);
    }

    /// <summary>Grades the attempts.</summary>
    /// <param name="drawsVariants">
    /// Whether to generate each candidate's variant, which is slow and not needed for scores.
    /// </param>
    public List<GradedAttempt> Grade(bool drawsVariants)
    {
        var slots = SetSlot.ListForSet(Set);
        var itemsByHash = Set.Items.ToDictionary(item => item.ContentHash, StringComparer.Ordinal);
        var histories = Texts.Where(text => itemsByHash.ContainsKey(text.Key))
            .ToDictionary(text => text.Key, text => GetHistory(text.Value), StringComparer.Ordinal);
        return Attempts.ConvertAll(attempt =>
        {
            var freeSlots = slots.ToList();
            var items = new List<AttemptItem>();
            var tookMs = 0L;
            foreach (var (index, answer) in attempt.Answers.Index())
            {
                tookMs += answer.TookMs ?? 0;
                var isLastTry = attempt.Answers.ElementAtOrDefault(index + 1)?.Index != answer.Index;
                if (isLastTry)
                {
                    var original = itemsByHash[Map.GetOriginalHash(answer.ContentHash)];
                    var slot = SetSlot.Take(freeSlots, GetSectionIndex(answer), original, answer.SetRow);
                    var took = TimeSpan.FromMilliseconds(tookMs);
                    var item = BuildItem(answer, histories[original.ContentHash], slot, took, drawsVariants);
                    items.Add(ReviewScoring.ApplyGrades(item, attempt.Sitting, Assessment.HasOneReviewer));
                    tookMs = 0;
                }
            }

            return new GradedAttempt(attempt.Sitting, ApplyExclusions(items));
        });
    }

    /// <summary>Returns what <see cref="Rescore(IEnumerable{GradedAttempt}, StoredAttempts)"/> needs.</summary>
    /// <param name="earlier">An earlier load of other attempts, which may have been asked other texts.</param>
    public StoredAttempts WithoutAnswers(StoredAttempts? earlier)
    {
        var texts = Texts.UnionBy(earlier?.Texts ?? [], text => text.Key, StringComparer.Ordinal);
        return this with { Attempts = [], Texts = texts.ToDictionary(StringComparer.Ordinal) };
    }

    /// <summary>Re-scores only the questions whose texts, keys, or points differ from the earlier ones.</summary>
    /// <param name="earlier">What the attempts were graded by.</param>
    public List<GradedAttempt> Rescore(IEnumerable<GradedAttempt> attempts, StoredAttempts earlier)
    {
        var changed = Set.Items.Select(item => item.ContentHash)
            .Where(hash => DescribeKeys(hash) != earlier.DescribeKeys(hash))
            .ToHashSet(StringComparer.Ordinal);
        var isUnchanged = changed.Count == 0 && Assessment.UpdatedVersion == earlier.Assessment.UpdatedVersion
            && Map.Points.SequenceEqual(earlier.Map.Points);
        return isUnchanged ? [.. attempts] : Rescore(attempts, changed, drawsVariants: false);
    }

    /// <summary>Re-scores the answers to some questions. An attempt that needs no change stays the same.</summary>
    /// <param name="hashes">The hashes of the questions' original texts.</param>
    /// <param name="drawsVariants">Whether to generate each candidate's variant of those questions.</param>
    public List<GradedAttempt> Rescore(IEnumerable<GradedAttempt> attempts, HashSet<string> hashes, bool drawsVariants)
    {
        var slots = SetSlot.ListForSet(Set);
        var histories = Texts.Where(text => hashes.Contains(text.Key))
            .ToDictionary(text => text.Key, text => GetHistory(text.Value), StringComparer.Ordinal);
        return [.. attempts.Select(RescoreAttempt)];

        GradedAttempt RescoreAttempt(GradedAttempt attempt)
        {
            List<AttemptItem>? items = null;
            for (var index = 0; index < attempt.Items.Length; index++)
            {
                var item = attempt.Items[index];
                var slot = item.Slot is null ? null : slots[item.Slot.Number];
                var isInPlace = slot?.Points == item.Slot?.Points && item.Section == GetSectionTitle(item.Saved, slot);
                if (histories.TryGetValue(item.ContentHash, out var history) || !isInPlace)
                {
                    var built = BuildItem(item.Saved, history ?? item.History, slot, item.Took, drawsVariants);
                    items ??= [.. attempt.Items];
                    items[index] = ReviewScoring.ApplyGrades(built, attempt.Metadata, Assessment.HasOneReviewer);
                }
            }

            return items is null ? attempt : new GradedAttempt(attempt.Metadata, ApplyExclusions(items));
        }
    }

    /// <summary>Removes excluded questions' points, and restores those of questions that count again.</summary>
    private static ImmutableArray<AttemptItem> ApplyExclusions(List<AttemptItem> items)
    {
        var hasExclusions = items.Exists(item => item.IsLeftOut);
        var keptPoints = items.Where(item => !item.IsLeftOut).Sum(item => item.SetPoints);
        var lostPoints = items.Where(item => item is { IsLeftOut: true, IsDrawn: true }).Sum(item => item.SetPoints);
        return [.. items.Select(Reweight)];

        AttemptItem Reweight(AttemptItem item)
        {
            if (item.IsLeftOut)
            {
                return item with { Points = 0, Score = item.Score ?? 0, IsBeingJudged = false };
            }

            var points = item.SetPoints;
            if (hasExclusions)
            {
                points = CandidateScore.Reweight(points, keptPoints, lostPoints);
            }

            return points.Equals(item.Points) ? item : item with { Points = points };
        }
    }

    private static int GetSectionIndex(SavedAnswer answer) =>
        int.Parse(answer.Section, CultureInfo.InvariantCulture) - 1;

    private static Question? FindLaterWording(KeyHistory history, Question asked) =>
        asked is OpenQuestion && !TextComparison.HasVariant(history.Latest, asked)
            ? history.Latest.DrawLike(asked)
            : null;

    /// <summary>Returns a value that changes with a question's updates and corrections.</summary>
    private (string Texts, string Corrections) DescribeKeys(string hash) => (
        string.Concat(Map.Texts.Where(text => text.OriginalHash == hash)),
        CorrectionEntry.Serialize(GetCorrections(hash).Select(correction => correction.Entry)));

    private SetSection GetSection(SavedAnswer answer, SetSlot? slot) =>
        Set.Definition.Sections[slot?.Section ?? GetSectionIndex(answer)];

    private string GetSectionTitle(SavedAnswer answer, SetSlot? slot) =>
        Assessment.UpdatedVersion is null ? GetSection(answer, slot).Title : answer.SectionTitle;

    private AttemptItem BuildItem(
        SavedAnswer answer, KeyHistory history, SetSlot? slot, TimeSpan took, bool drawsVariant)
    {
        var isUpdated = history.Original.ContentHash != answer.ContentHash;
        var saved = ReadAnswer(answer, drawsVariant || isUpdated || !history.Corrections.IsEmpty);
        var scoring = history.Score(saved, answer.Reread);
        var result = scoring.Result;
        var isUndecided = answer.Verdict is StoredVerdicts.Pending or StoredVerdicts.Unknown;
        return new AttemptItem(
            answer.Index,
            GetSectionTitle(answer, slot),
            saved.Question,
            history.Original.ContentHash,
            slot?.Points ?? GetSection(answer, slot).Points,
            scoring.AcceptsReread ? answer.Reread ?? saved.Response : saved.Response,
            isUndecided ? null : result.Score,
            took)
        {
            Solution = drawsVariant ? history.FindSolution(result.Question) : result.Question,
            LaterWording = drawsVariant ? FindLaterWording(history, saved.Question) : null,
            History = history,
            Scoring = scoring,
            Asked = saved,
            Saved = answer,
            OriginalId = history.Original.Id,
            Slot = slot,
            Uncounted = UncountedText.Of(answer.Draft, answer.DraftLateSeconds, saved.Response is not null),
            FailedCode = answer.FailedCode,
            Verdict = answer.Verdict is { } word ? VerdictWords.Find(word) : null,
            IsBeingJudged = answer.Verdict == StoredVerdicts.Pending,
        };
    }
}
