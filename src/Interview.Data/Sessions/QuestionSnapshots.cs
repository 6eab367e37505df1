using System.Collections.Concurrent;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Provides questions as they were when a session took their snapshots.</summary>
public sealed class QuestionSnapshots(IQuestionSource bank)
{
    private const int MaxCacheSize = 2000;

    private readonly ConcurrentDictionary<string, Question> _restored = new(StringComparer.Ordinal);

    /// <summary>Stores a question's text unless it's already stored.</summary>
    internal static Task Save(InterviewDb db, Question question) => db.Database.ExecuteSqlAsync(
        $"""
        INSERT INTO contents (hash, question_id, source, reader_version)
        VALUES ({question.ContentHash}, {question.Id}, {question.Source}, 1)
        ON CONFLICT DO NOTHING
        """);

    /// <summary>Stores the texts that aren't stored yet, with at most two statements.</summary>
    internal static async Task SaveAll(InterviewDb db, IReadOnlyCollection<Question> questions)
    {
        if (questions.Count == 0)
        {
            return;
        }

        var hashes = questions.Select(question => question.ContentHash).ToList();
        var stored = await db.Contents.Select(content => content.Hash)
            .Where(hash => EF.Parameter(hashes).Contains(hash))
            .ToListAsync();
        var missing = questions.ExceptBy(stored, question => question.ContentHash, StringComparer.Ordinal).ToList();
        if (missing.Count == 0)
        {
            return;
        }

        // A fixed order keeps concurrent inserts from deadlocking.
        await db.InsertMany(
            missing.Select(question => new { question.ContentHash, question.Id, question.Source }),
            """
            INSERT INTO contents (hash, question_id, source, reader_version)
            SELECT value ->> 'ContentHash', value ->> 'Id', value ->> 'Source', 1 FROM new_rows ORDER BY 1
            ON CONFLICT DO NOTHING
            """);
    }

    /// <summary>Finds the current version of a question, or returns null.</summary>
    internal Question? FindCurrent(string id) => bank.Find(id);

    /// <summary>Loads a question's snapshot.</summary>
    internal async ValueTask<Question> Load(InterviewDb db, string id, string hash, CancellationToken cancel = default)
    {
        if (FindInMemory(id, hash) is { } inMemory)
        {
            return inMemory;
        }

        var content = await db.Contents.SingleAsync(content => content.Hash == hash, cancel);
        return Restore(content);
    }

    /// <summary>Loads the question snapshots for a session's items, by content hash.</summary>
    internal Task<IReadOnlyDictionary<string, Question>> LoadAll(
        InterviewDb db, IReadOnlyCollection<SessionItemRow> items, CancellationToken cancel) =>
        LoadAll(db, items.Select(item => (item.QuestionId, item.ContentHash)), cancel);

    /// <summary>Loads question snapshots by content hash, with at most one query.</summary>
    internal async Task<IReadOnlyDictionary<string, Question>> LoadAll(
        InterviewDb db, IEnumerable<(string QuestionId, string ContentHash)> items, CancellationToken cancel)
    {
        var found = new Dictionary<string, Question>(StringComparer.Ordinal);
        var hashesToLoad = new List<string>();
        foreach (var item in items)
        {
            if (FindInMemory(item.QuestionId, item.ContentHash) is { } inMemory)
            {
                found[item.ContentHash] = inMemory;
            }
            else
            {
                hashesToLoad.Add(item.ContentHash);
            }
        }

        if (hashesToLoad.Count > 0)
        {
            var contents = await db.Contents.Where(content => hashesToLoad.Contains(content.Hash)).ToListAsync(cancel);
            foreach (var content in contents)
            {
                found[content.Hash] = Restore(content);
            }
        }

        return found;
    }

    internal Question Restore(ContentRow content)
    {
        if (_restored.Count >= MaxCacheSize)
        {
            _restored.Clear();
        }

        return _restored.GetOrAdd(content.Hash, _ => Read(content));
    }

    private Question? FindInMemory(string id, string hash)
    {
        var current = bank.Find(id);
        if (current is not null && string.Equals(current.ContentHash, hash, StringComparison.Ordinal))
        {
            return current;
        }

        return _restored.GetValueOrDefault(hash);
    }

    private Question Read(ContentRow content)
    {
        try
        {
            return bank.Restore(content.QuestionId, content.Source);
        }
        catch (FormatException)
        {
            return UnreadableQuestion.Of(content.QuestionId, content.Hash);
        }
    }
}
