using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Practice.Hiring;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>
/// Selects a candidate's questions so that the questions or their numbers differ from earlier candidates'.
/// </summary>
public sealed class CandidateQuestionSelector(QuestionSnapshots questions)
{
    /// <summary>Draws the questions and variants for an assessment's next candidate.</summary>
    internal async Task<List<SessionStarter.PlannedQuestion>> Draw(
        InterviewDb db, AssessmentRow assessment, CancellationToken cancel)
    {
        var set = await TeamQueries.LoadSet(db, assessment, cancel);
        var map = VersionMap.Of(assessment);
        var seed = SetSampler.GenerateSeed();
        var expectedScores = await LoadExpectedScores(db, assessment, set, cancel);
        var drawn = SetSampler.PickBalanced(set, seed, expectedScores);
        var withVariants = await LoadQuestionsWithVariants(db, drawn.SelectMany(items => items), cancel);
        var seeds = await DrawVariantSeeds(db, assessment, withVariants, seed, cancel);
        return
        [
            .. drawn.SelectMany((items, sectionIndex) => items.Select(item => new SessionStarter.PlannedQuestion(
                $"{sectionIndex + 1}",
                set.Definition.Sections[sectionIndex].Title,
                item.Question,
                item.ContentHash,
                ToKeep: null)
            {
                Seed = seeds.TryGetValue(item.Question, out var variant) ? variant : null,
                SetRow = map.GetOriginalRow(item.Row),
            })),
        ];
    }

    /// <summary>
    /// Returns the expected fraction of each question's points, based on its level and the answers so far.
    /// </summary>
    private async Task<Func<SnapshotItem, double>> LoadExpectedScores(
        InterviewDb db, AssessmentRow assessment, SetSnapshot set, CancellationToken cancel)
    {
        var quiz = GradedAttempts.GetQuizSlug(assessment.Id);
        var pool = set.Definition.Sections.SelectMany(section => section.Parts).OfType<DrawnPart>()
            .SelectMany(draw => SetSampler.GetPool(set, draw))
            .ToList();
        var hashes = (await questions.ListAutoGraded(db, pool, cancel)).ConvertAll(item => item.ContentHash);
        if (hashes.Count == 0)
        {
            return item => DrawBalancing.Expected(item.Level, answers: 0, share: 0);
        }

        var lastTries = db.Sessions
            .Where(session => session.Quiz == quiz && session.FinishedAt != null)
            .Join(db.Attempts, session => (Guid?)session.Id, attempt => attempt.SessionId, (_, attempt) => attempt)
            .Where(attempt => hashes.Contains(attempt.ContentHash) && !db.Attempts.Any(later =>
                later.SessionId == attempt.SessionId && later.Index == attempt.Index && later.Try > attempt.Try));
        var stats = await lastTries
            .GroupBy(attempt => attempt.ContentHash)
            .Select(group => new { group.Key, Count = group.Count(), Share = group.Average(attempt => attempt.Score) })
            .ToListAsync(cancel);
        var statsByHash =
            stats.ToDictionary(entry => entry.Key, entry => (entry.Count, entry.Share), StringComparer.Ordinal);
        return item =>
        {
            var (count, share) = statsByHash.GetValueOrDefault(item.ContentHash);
            return DrawBalancing.Expected(item.Level, count, share);
        };
    }

    /// <summary>Draws a variant of each question, and returns the seeds by question ID.</summary>
    private static async Task<Dictionary<string, ulong>> DrawVariantSeeds(
        InterviewDb db, AssessmentRow assessment, List<Question> withVariants, ulong seed, CancellationToken cancel)
    {
        if (withVariants.Count == 0)
        {
            return [];
        }

        var usedSeeds = await LoadUsedSeeds(db, assessment, withVariants, cancel);
        return withVariants.ToDictionary(
            question => question.Id,
            question => VariantSelector.Draw(question, seed, [.. usedSeeds[question.ContentHash]]).Seed,
            StringComparer.Ordinal);
    }

    /// <summary>Loads the seeds given to earlier candidates, keyed by content hash.</summary>
    private static async Task<ILookup<string, ulong>> LoadUsedSeeds(
        InterviewDb db, AssessmentRow assessment, List<Question> withVariants, CancellationToken cancel)
    {
        var quiz = GradedAttempts.GetQuizSlug(assessment.Id);
        var hashes = withVariants.ConvertAll(question => question.ContentHash);
        var asked = await db.Sessions
            .Where(session => session.Quiz == quiz)
            .Join(
                db.SessionItems.Where(item => hashes.Contains(item.ContentHash)),
                session => session.Id,
                item => item.SessionId,
                (_, item) => new { item.ContentHash, item.Seed })
            .ToListAsync(cancel);
        return asked.ToLookup(item => item.ContentHash, item => unchecked((ulong)item.Seed), StringComparer.Ordinal);
    }

    /// <summary>Returns the questions that have variants.</summary>
    private async Task<List<Question>> LoadQuestionsWithVariants(
        InterviewDb db, IEnumerable<SnapshotItem> items, CancellationToken cancel)
    {
        var loaded = await questions.LoadAll(db, items.Select(item => (item.Question, item.ContentHash)), cancel);
        return [.. loaded.Values.Where(question => question.Family is not null)];
    }
}
