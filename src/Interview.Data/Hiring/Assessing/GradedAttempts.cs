using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Loads finished assessment attempts.</summary>
public sealed class GradedAttempts(QuestionSnapshots questions, QuestionRevisions revisions)
{
    /// <summary>The prefix of the quiz slug of every assessment attempt.</summary>
    internal const string QuizSlugPrefix = "assessment/";

    /// <summary>Returns the quiz slug for an assessment's sessions, which also finds anonymized attempts.</summary>
    internal static string GetQuizSlug(Guid assessment) => $"{QuizSlugPrefix}{assessment:n}";

    /// <summary>Queries an assessment's sessions. All have a deadline, which their partial indexes require.</summary>
    internal static IQueryable<SessionRow> QuerySessions(InterviewDb db, Guid assessment)
    {
        var quiz = GetQuizSlug(assessment);
        return db.Sessions.Where(row => row.Quiz == quiz && row.Deadline != null);
    }

    /// <summary>Queries an assessment's finished sessions.</summary>
    internal static IQueryable<SessionRow> QueryFinished(InterviewDb db, Guid assessment, DateTimeOffset now)
    {
        var quiz = GetQuizSlug(assessment);
        return QueryFinishedSessions(db, now).Where(row => row.Quiz == quiz);
    }

    /// <summary>Queries the IDs of an assessment's finished sessions.</summary>
    internal static IQueryable<Guid> QueryFinishedIds(InterviewDb db, Guid assessment, DateTimeOffset now) =>
        QueryFinished(db, assessment, now).Select(row => row.Id);

    /// <summary>Counts an assessment's unfinished attempts, by the hash of each question text that they have.</summary>
    internal static Task<Dictionary<string, int>> CountRunning(
        InterviewDb db, Guid assessment, DateTimeOffset now, CancellationToken cancel)
    {
        var running = QuerySessions(db, assessment).Where(row => row.FinishedAt == null && row.Deadline > now)
            .Select(row => row.Id);
        return db.SessionItems.Where(item => running.Contains(item.SessionId))
            .GroupBy(item => item.ContentHash)
            .Select(group => new { group.Key, Count = group.Count() })
            .ToDictionaryAsync(text => text.Key, text => text.Count, StringComparer.Ordinal, cancel);
    }

    /// <summary>Loads and grades all attempts, or just one.</summary>
    /// <param name="session">The only attempt to read; null for all.</param>
    /// <param name="now">The time by which an attempt must have ended.</param>
    internal Task<List<GradedAttempt>> Load(
        InterviewDb db, AssessmentRow assessment, Guid? session, DateTimeOffset now, CancellationToken cancel) =>
        Load(
            db,
            assessment,
            QueryFinishedIds(db, assessment.Id, now).Where(id => session == null || id == session),
            cancel);

    /// <summary>Loads and grades the given attempts.</summary>
    /// <param name="sessionIds">The IDs of the finished sessions to load.</param>
    internal async Task<List<GradedAttempt>> Load(
        InterviewDb db, AssessmentRow assessment, IQueryable<Guid> sessionIds, CancellationToken cancel)
    {
        var stored = await LoadStored(db, assessment, sessionIds, only: null, cancel);
        return await Revise(db, stored.Grade(drawsVariants: true), cancel);
    }

    /// <summary>Gives the questions their latest model answers, explanations, and feedback.</summary>
    internal async Task<List<GradedAttempt>> Revise(
        InterviewDb db, List<GradedAttempt> attempts, CancellationToken cancel)
    {
        var texts = attempts.SelectMany(attempt => attempt.Items)
            .SelectMany(item => new[] { item.Question, item.Solution, item.LaterWording });
        var revise = await revisions.Load(db, texts.OfType<Question>(), cancel);
        return attempts.ConvertAll(
            attempt => new GradedAttempt(attempt.Metadata, [.. attempt.Items.Select(ReviseItem)]));

        AttemptItem ReviseItem(AttemptItem item) => item with
        {
            Question = revise(item.Question),
            Solution = revise(item.Solution),
            LaterWording = item.LaterWording is { } later ? revise(later) : null,
        };
    }

    /// <summary>Loads the given attempts as stored.</summary>
    /// <param name="sessionIds">The IDs of the finished sessions to load.</param>
    /// <param name="only">Selects the questions whose answers to load, or null for all.</param>
    internal async Task<StoredAttempts> LoadStored(
        InterviewDb db,
        AssessmentRow assessment,
        IQueryable<Guid> sessionIds,
        Func<SnapshotItem, bool>? only,
        CancellationToken cancel)
    {
        var set = await TeamQueries.LoadVersion(db, assessment.SetId, assessment.Version, cancel);
        var hashes = only is null ? null : VersionMap.Of(assessment).ListHashes(set.Items.Where(only));
        var metadata = new List<AttemptMetadata>();
        var answers = new List<SavedAnswer>();
        if (hashes is null || hashes.Count > 0)
        {
            metadata = await LoadMetadata(db, sessionIds, cancel);
            answers = await LoadAnswers(db, sessionIds, hashes, cancel);
        }

        var answersBySession = answers.ToLookup(answer => answer.Session);
        var corrections = await db.Corrections.Where(row => row.AssessmentId == assessment.Id).ToListAsync(cancel);
        return await Assemble(db, assessment, set, metadata, answersBySession, corrections, cancel);
    }

    /// <summary>Reads the finished attempts of many assessments with a fixed number of queries.</summary>
    /// <remarks>Attempts of deleted candidates are skipped.</remarks>
    /// <param name="only">Selects the questions whose answers to load.</param>
    internal async Task<List<StoredAttempts>> ListStored(
        TeamContext context,
        IQueryable<AssessmentRow> assessments,
        Func<SnapshotItem, bool> only,
        CancellationToken cancel)
    {
        var db = context.Db;
        var rows = await (
            from assessment in assessments
            from version in db.SetVersions
            where version.SetId == assessment.SetId && version.Number == assessment.Version
            select new { Assessment = assessment, Set = SetSnapshot.Deserialize(version.Frozen) }).ToListAsync(cancel);
        rows.RemoveAll(row => !row.Set.Items.Any(only));
        if (rows.Count == 0)
        {
            return [];
        }

        var ids = rows.ConvertAll(row => row.Assessment.Id);
        var quizzes = ids.ConvertAll(GetQuizSlug);
        var finished =
            QueryFinishedSessions(db, context.Now).Where(row => quizzes.Contains(row.Quiz)).Select(row => row.Id);
        var hashes = rows.SelectMany(row => VersionMap.Of(row.Assessment).ListHashes(row.Set.Items.Where(only)))
            .ToList();
        var metadata = (await LoadMetadata(db, finished, cancel)).ToLookup(attempt => attempt.Candidate?.AssessmentId);
        var answers = (await LoadAnswers(db, finished, hashes, cancel)).ToLookup(answer => answer.Session);
        var corrections = (await db.Corrections.Where(row => ids.Contains(row.AssessmentId)).ToListAsync(cancel))
            .ToLookup(row => row.AssessmentId);
        var stored = new List<StoredAttempts>();
        foreach (var row in rows)
        {
            var id = row.Assessment.Id;
            stored.Add(await Assemble(db, row.Assessment, row.Set, metadata[id], answers, corrections[id], cancel));
        }

        return stored;
    }

    /// <summary>Loads a set's question as it was published.</summary>
    internal ValueTask<Question> LoadQuestion(InterviewDb db, SnapshotItem item, CancellationToken cancel) =>
        questions.Load(db, item.Question, item.ContentHash, cancel);

    /// <summary>Queries the sessions of any quiz that were submitted or have timed out.</summary>
    internal static IQueryable<SessionRow> QueryFinishedSessions(InterviewDb db, DateTimeOffset now) =>
        db.Sessions.Where(row => row.FinishedAt != null || row.Deadline <= now);

    private static async Task<List<SavedAnswer>> LoadAnswers(
        InterviewDb db, IQueryable<Guid> sessionIds, List<string>? hashes, CancellationToken cancel)
    {
        var items = db.SessionItems.Where(item => sessionIds.Contains(item.SessionId));
        if (hashes is not null)
        {
            items = items.Where(item => hashes.Contains(item.ContentHash));
        }

        var answers =
            from item in items
            from attempt in db.Attempts
                .Where(attempt => attempt.SessionId == item.SessionId && attempt.Index == item.Index).DefaultIfEmpty()
            select new SavedAnswer(
                item.SessionId,
                item.Index,
                item.Section,
                item.SectionTitle,
                item.SetRow,
                item.ContentHash,
                item.Seed,
                item.Draft,
                item.DraftLateSeconds,
                item.FailedCode,
                attempt.Try,
                attempt.Response,
                attempt.Score,
                attempt.TookMs,
                attempt.Reread,
                attempt.Verdict);
        return await ShareStrings(answers.AsAsyncEnumerable(), cancel);
    }

    /// <summary>A cohort keeps its answers, and each row would otherwise have its own copy of the same texts.</summary>
    private static async Task<List<SavedAnswer>> ShareStrings(
        IAsyncEnumerable<SavedAnswer> rows, CancellationToken cancel)
    {
        var strings = new Dictionary<string, string>(StringComparer.Ordinal);
        var answers = new List<SavedAnswer>();
        await foreach (var row in rows.WithCancellation(cancel))
        {
            answers.Add(row with
            {
                Section = Share(row.Section),
                SectionTitle = Share(row.SectionTitle),
                ContentHash = Share(row.ContentHash),
            });
        }

        return answers;

        string Share(string text) => strings.TryAdd(text, text) ? text : strings[text];
    }

    private static async Task<List<AttemptMetadata>> LoadMetadata(
        InterviewDb db, IQueryable<Guid> sessionIds, CancellationToken cancel)
    {
        var sessions =
            await db.Sessions.Where(row => sessionIds.Contains(row.Id)).OrderBy(row => row.Id).ToListAsync(cancel);
        var candidateRows = db.Candidates.Where(row => sessionIds.Contains(row.SessionId!.Value));
        var candidates = await candidateRows.ToDictionaryAsync(row => row.SessionId!.Value, cancel);
        var reviewRows = await candidateRows
            .Join(
                db.Reviews,
                candidate => candidate.Id,
                review => review.CandidateId,
                (candidate, review) => new { candidate.SessionId, review.ReviewerId, review.Grades })
            .ToListAsync(cancel);
        var reviews = reviewRows
            .ToLookup(
                review => review.SessionId, review => (review.ReviewerId, RubricGrade.Deserialize(review.Grades)));
        return sessions.ConvertAll(session => new AttemptMetadata(
            session.Id,
            session.Deadline,
            candidates.GetValueOrDefault(session.Id),
            AttemptTime.From(session).Took,
            RanOutOfTime: !(session.FinishedAt < session.Deadline),
            [.. reviews[session.Id]]));
    }

    private async Task<StoredAttempts> Assemble(
        InterviewDb db,
        AssessmentRow assessment,
        SetSnapshot set,
        IEnumerable<AttemptMetadata> metadata,
        ILookup<Guid, SavedAnswer> answers,
        IEnumerable<CorrectionRow> corrections,
        CancellationToken cancel)
    {
        var attempts = new List<(AttemptMetadata Sitting, List<SavedAnswer> Answers)>();
        foreach (var entry in metadata.Where(entry => answers.Contains(entry.Session)))
        {
            var orderedAnswers = answers[entry.Session].OrderBy(answer => (answer.Index, answer.Try)).ToList();
            attempts.Add((entry, orderedAnswers));
        }

        var map = VersionMap.Of(assessment);
        var askedHashes = attempts.SelectMany(attempt => attempt.Answers)
            .Select(answer => map.GetOriginalHash(answer.ContentHash))
            .Concat(map.Texts.Select(text => text.OriginalHash))
            .ToHashSet(StringComparer.Ordinal);
        var texts = new Dictionary<string, Question>(StringComparer.Ordinal);
        foreach (var item in set.Items.Where(item => askedHashes.Contains(item.ContentHash)))
        {
            texts[item.ContentHash] = await LoadQuestion(db, item, cancel);
        }

        foreach (var text in map.Texts)
        {
            texts[text.Hash] = await questions.Load(db, text.Question, text.Hash, cancel);
        }

        var loaded = await LoadCorrections(db, corrections, cancel);
        return new StoredAttempts(assessment, map.ApplyPoints(set), attempts, texts, loaded) { Map = map };
    }

    private async Task<ImmutableDictionary<string, ImmutableArray<Correction>>> LoadCorrections(
        InterviewDb db, IEnumerable<CorrectionRow> rows, CancellationToken cancel)
    {
        var all = ImmutableDictionary.Create<string, ImmutableArray<Correction>>(StringComparer.Ordinal);
        foreach (var row in rows)
        {
            var corrections = new List<Correction>();
            foreach (var entry in CorrectionEntry.Deserialize(row))
            {
                var text = await questions.Load(db, row.QuestionId, entry.CorrectedHash, cancel);
                corrections.Add(new Correction(text, entry) { Number = corrections.Count + 1 });
            }

            all = all.Add(row.ContentHash, [.. corrections]);
        }

        return all;
    }
}
