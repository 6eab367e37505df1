using System.Collections.Immutable;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Questions;

/// <summary>Stores learners' custom questions. Only the owner can see them.</summary>
public sealed class OwnQuestions(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    IQuestionSource bank,
    TimeProvider time) : IDisposable
{
    /// <summary>The subject slug used in the IDs of custom questions.</summary>
    public const string SubjectSlug = "own";

    /// <summary>The maximum number of custom questions per learner.</summary>
    public const int MaxQuestions = 2000;

    private const string Prefix = SubjectSlug + "/";

    private readonly OwnQuestionParser _parser = new(bank);

    /// <summary>Determines whether an ID identifies a custom question.</summary>
    public static bool IsOwn(string id) => id.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>
    /// Returns a question's source without its ID, so that two imports of one question compare equal.
    /// </summary>
    public static string GetTextWithoutId(Question question) => GetTextWithoutId(question.Source, question.Id);

    /// <summary>Generates an endless sequence of new question IDs, in ascending order.</summary>
    public IEnumerable<string> NewIds()
    {
        for (var next = time.GetNow(); ; next = next.AddMilliseconds(1))
        {
            yield return FormatId(Guid.CreateVersion7(next));
        }
    }

    /// <summary>Parses source text as a custom question, without saving it.</summary>
    /// <param name="id">One of <see cref="NewIds"/>, or the id of the question that is changed.</param>
    /// <param name="text">The source in the question bank's file format, including this ID.</param>
    public QuestionParseResult Parse(string id, string text) => _parser.Parse(id, text);

    /// <summary>Lists a learner's custom questions, oldest first.</summary>
    /// <param name="user">The learner's ID, or null if no learner exists yet.</param>
    public async Task<ImmutableArray<Question>> ListForUser(Guid? user, CancellationToken cancel = default)
    {
        if (user is not { } learner)
        {
            return [];
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        var stored = await QueryByOwner(db, learner)
            .OrderBy(row => row.Id)
            .Select(row => new { row.Id, row.ContentHash })
            .ToListAsync(cancel);
        var questions = stored.ToDictionary(row => row.Id, row => _parser.FindCached(row.ContentHash));
        var uncachedIds = questions.Where(entry => entry.Value is null).Select(entry => entry.Key).ToList();
        if (uncachedIds.Count > 0)
        {
            var rows = await QueryByOwner(db, learner).Where(row => uncachedIds.Contains(row.Id)).ToListAsync(cancel);
            foreach (var row in rows)
            {
                questions[row.Id] = _parser.Parse(FormatId(row.Id), row.Source).Question;
            }
        }

        return [.. stored.Select(row => questions[row.Id]).OfType<Question>()];
    }

    /// <summary>Returns a learner's custom question by ID, or null if it doesn't exist.</summary>
    public async Task<Question?> Find(Guid? user, string id, CancellationToken cancel = default)
    {
        if (user is not { } learner || ParseKey(id) is not { } key)
        {
            return null;
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await QueryByOwner(db, learner).SingleOrDefaultAsync(row => row.Id == key, cancel);
        return row is null ? null : ToQuestion(row);
    }

    /// <summary>Saves questions and their images. If any is refused, nothing is saved.</summary>
    /// <param name="questions">The questions returned by <see cref="Parse"/>.</param>
    /// <param name="pictures">The questions' images, keyed by file name.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Add(
        Guid user,
        IReadOnlyCollection<Question> questions,
        IReadOnlyDictionary<string, ReadOnlyMemory<byte>> pictures,
        CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var rows = questions.Select(question => new OwnQuestionRow
        {
            Id = ParseKey(question.Id) ?? throw new ArgumentException(
                $"{question.Id} is not a learner's own question.", nameof(questions)),
            OwnerKind = OwnerKind.Learner,
            OwnerId = user,
            Source = question.Source,
            ContentHash = question.ContentHash,
            ChangedAt = now,
        }).ToList();
        return transactions.Run(db => AddRows(db, user, rows, pictures, now), cancel);
    }

    /// <summary>Saves questions that have no new images.</summary>
    /// <param name="questions">The questions returned by <see cref="Parse"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Add(
        Guid user, IReadOnlyCollection<Question> questions, CancellationToken cancel = default) =>
        Add(user, questions, ImmutableDictionary<string, ReadOnlyMemory<byte>>.Empty, cancel);

    /// <summary>Updates a question's source.</summary>
    /// <param name="question">The updated question returned by <see cref="Parse"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<Done>> Update(Guid user, Question question, CancellationToken cancel = default)
    {
        var key = ParseKey(question.Id);
        var now = time.GetNow();
        var updated = await transactions.RunForLearner(user, db => QueryByOwner(db, user)
            .Where(row => row.Id == key)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Source, question.Source)
                .SetProperty(row => row.ContentHash, question.ContentHash)
                .SetProperty(row => row.ChangedAt, now)), cancel);
        return updated == 1 ? new Done() : new OwnQuestionRefusal.Unavailable();
    }

    /// <summary>Deletes a learner's custom questions. Past answers and their question snapshots are kept.</summary>
    /// <returns>The number of questions deleted.</returns>
    public Task<int> Delete(Guid user, IEnumerable<string> ids, CancellationToken cancel = default)
    {
        var keys = ids.Select(ParseKey).OfType<Guid>().ToList();
        return transactions.RunForLearner(
            user,
            async db =>
            {
                var questions = QueryByOwner(db, user).Where(row => keys.Contains(row.Id));
                var found = await questions.Select(row => row.Id).ToListAsync();
                await DeletionLog.AddRange(db, DeletionKind.OwnQuestion, found, time.GetNow());
                return await questions.ExecuteDeleteAsync();
            },
            cancel);
    }

    /// <inheritdoc/>
    public void Dispose() => _parser.Dispose();

    /// <summary>Parses a row's question. Returns null if the current parser can no longer read it.</summary>
    internal Question? ToQuestion(OwnQuestionRow row) =>
        _parser.FindCached(row.ContentHash) ?? _parser.Parse(FormatId(row.Id), row.Source).Question;

    /// <summary>Queries a learner's questions.</summary>
    internal static IQueryable<OwnQuestionRow> QueryByOwner(InterviewDb db, Guid learner) =>
        db.OwnQuestions.Where(row => row.OwnerId == learner && row.OwnerKind == OwnerKind.Learner);

    /// <summary>
    /// Clears the text of the own questions that a learner was asked. The rows stay, because answers reference them
    /// until those are deleted too.
    /// </summary>
    internal static async Task ClearSnapshots(InterviewDb db, Guid learner)
    {
        var answeredHashes = db.Attempts.Where(row => row.UserId == learner).Select(row => row.ContentHash);
        var sessionHashes =
            from item in db.SessionItems
            join session in db.Sessions on item.SessionId equals session.Id
            where session.UserId == learner
            select item.ContentHash;
        var askedHashes = answeredHashes.Concat(sessionHashes);
        var contents = db.Contents
            .Where(content => content.QuestionId.StartsWith(Prefix) && askedHashes.Contains(content.Hash));

        // Keep the snapshots of a team's questions: a member who tries a set uses the same rows as candidates.
        var questionIds = await contents.Select(content => content.QuestionId).ToListAsync();
        var keys = questionIds.Select(ParseKey).OfType<Guid>().ToList();
        var sharedKeys = await db.OwnQuestions
            .Where(row => row.OwnerKind == OwnerKind.Organization && keys.Contains(row.Id))
            .Select(row => row.Id)
            .ToListAsync();
        var shared = sharedKeys.ConvertAll(FormatId);
        await contents.Where(content => !shared.Contains(content.QuestionId))
            .ExecuteUpdateAsync(rows => rows.SetProperty(content => content.Source, ""));
    }

    internal static string GetTextWithoutId(string text, string id) => text.Replace(id, "", StringComparison.Ordinal);

    internal static string FormatId(Guid key) => $"{Prefix}{key:N}";

    internal static Guid? ParseKey(string id)
    {
        if (!IsOwn(id) || !Guid.TryParseExact(id[Prefix.Length..], "N", out var key))
        {
            return null;
        }

        return FormatId(key) == id ? key : null;
    }

    private static async Task<Result<Done>> AddRows(
        InterviewDb db,
        Guid user,
        List<OwnQuestionRow> rows,
        IReadOnlyDictionary<string, ReadOnlyMemory<byte>> images,
        DateTimeOffset now)
    {
        // Another tab may add questions concurrently.
        await db.LockUser(user);
        if (await QueryByOwner(db, user).CountAsync() + rows.Count > MaxQuestions)
        {
            return new OwnQuestionRefusal.TooManyQuestions(MaxQuestions);
        }

        if (!await db.Users.AnyAsync(row => row.Id == user))
        {
            return new OwnQuestionRefusal.Unavailable();
        }

        var keys = rows.ConvertAll(row => row.Id);
        if (await db.OwnQuestions.AnyAsync(row => keys.Contains(row.Id)))
        {
            return new OwnQuestionRefusal.AlreadyExists();
        }

        if (!await OwnPictures.TrySave(db, user, rows.Select(row => row.Source), images, now))
        {
            return new OwnQuestionRefusal.ImagesTooLarge(OwnPictures.MaxMegabytes);
        }

        // Undoing a deletion adds the questions again, with their old IDs.
        await DeletionLog.RemoveRange(db, DeletionKind.OwnQuestion, keys);
        db.OwnQuestions.AddRange(rows);
        await db.SaveChangesAsync();
        return new Done();
    }
}
