using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Judge;
using Interview.Questions;

namespace Interview.Data.Teams.Assessing;

/// <summary>Attempts as stored. Scores are derived from them, so other corrections can be previewed.</summary>
/// <param name="Attempts">Each attempt with its answers, by place and try.</param>
/// <param name="Texts">The questions that were asked, by content hash.</param>
/// <param name="Corrections">Their corrections, the oldest first, by the same hash.</param>
internal sealed record StoredAttempts(
    AssessmentRow Assessment,
    FrozenSet Set,
    List<(AttemptMetadata Sitting, List<SavedAnswer> Answers)> Attempts,
    Dictionary<string, Question> Texts,
    ImmutableDictionary<string, ImmutableArray<Correction>> Corrections)
{
    /// <summary>The scored slots: all except those of excluded fixed questions.</summary>
    public ImmutableArray<SetSlot> Slots
    {
        get
        {
            var excluded = Set.Items
                .Where(item => GetCorrections(item.ContentHash) is [.., { IsLeftOut: true }])
                .Select(item => (SetPart)new FixedPart(item.Question))
                .ToHashSet();
            return SetSlot.ListForSet(Set).RemoveAll(slot => excluded.Contains(slot.Part));
        }
    }

    public ImmutableArray<Correction> GetCorrections(string hash) => Corrections.GetValueOrDefault(hash, []);

    /// <summary>Grades the attempts.</summary>
    /// <param name="drawsVariants">
    /// Whether to generate each candidate's variant, which is slow and not needed for scores.
    /// </param>
    public List<GradedAttempt> Grade(bool drawsVariants)
    {
        var slots = SetSlot.ListForSet(Set);
        var itemsByHash = Set.Items.ToDictionary(item => item.ContentHash, StringComparer.Ordinal);
        return Attempts.ConvertAll(attempt =>
        {
            var freeSlots = slots.ToList();
            var items = new List<AttemptItem>();
            var tookMs = 0L;
            foreach (var (index, answer) in attempt.Answers.Index())
            {
                tookMs += answer.TookMs ?? 0;
                var isLastTry = attempt.Answers.ElementAtOrDefault(index + 1)?.Place != answer.Place;
                if (isLastTry)
                {
                    var sectionIndex = int.Parse(answer.Section, CultureInfo.InvariantCulture) - 1;
                    var slot = SetSlot.Take(freeSlots, sectionIndex, itemsByHash[answer.ContentHash]);
                    var item = BuildItem(answer, Set.Definition.Sections[sectionIndex], slot, tookMs, drawsVariants);
                    items.Add(ReviewScoring.ApplyGrades(item, attempt.Sitting, Assessment.HasOneReviewer));
                    tookMs = 0;
                }
            }

            var hasExclusions = items.Exists(item => item.IsLeftOut);
            return new GradedAttempt(attempt.Sitting, hasExclusions ? ApplyExclusions(items) : [.. items]);
        });
    }

    /// <summary>
    /// Removes excluded questions' points. A candidate who drew an excluded question keeps the same total as everyone
    /// else.
    /// </summary>
    private static ImmutableArray<AttemptItem> ApplyExclusions(List<AttemptItem> items)
    {
        var keptPoints = items.Where(item => !item.IsLeftOut).Sum(item => item.Points);
        var lostPoints = items.Where(item => item is { IsLeftOut: true, IsDrawn: true }).Sum(item => item.Points);
        return [.. items.Select(Reweight)];

        AttemptItem Reweight(AttemptItem item)
        {
            if (item.IsLeftOut)
            {
                return item with { Points = 0, Score = item.Score ?? 0, IsBeingJudged = false };
            }

            var points = keptPoints > 0 ? item.Points * (keptPoints + lostPoints) / keptPoints : 0;
            return item with { Points = points };
        }
    }

    private AttemptItem BuildItem(SavedAnswer answer, SetSection section, SetSlot? slot, long tookMs, bool drawsVariant)
    {
        var asked = Texts[answer.ContentHash];
        var corrections = GetCorrections(answer.ContentHash);
        var needsVariant = drawsVariant || !corrections.IsEmpty;
        var saved = new ScoredAnswer(
            needsVariant ? asked.Draw(unchecked((ulong)answer.Seed)) : asked,
            answer.Response == AttemptRow.GaveUp ? null : answer.Response,
            answer.Score ?? 0);
        var scoring = new AnswerScoring(saved, answer.Reread, corrections);
        var (question, response, score) = scoring.Result;
        var isUndecided = answer.Verdict is StoredVerdicts.Pending or StoredVerdicts.Unknown;
        return new AttemptItem(
            answer.Place,
            section.Title,
            question,
            answer.ContentHash,
            slot?.Points ?? section.Points,
            response,
            isUndecided ? null : score,
            TimeSpan.FromMilliseconds(tookMs))
        {
            Scoring = scoring,
            Slot = slot,
            Uncounted = UncountedText.Of(answer.Draft, answer.DraftLateSeconds, saved.Response is not null),
            FailedCode = answer.FailedCode,
            Verdict = answer.Verdict is { } word ? VerdictWords.Find(word) : null,
            IsBeingJudged = answer.Verdict == StoredVerdicts.Pending,
        };
    }
}
