using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Questions;
using Interview.Questions.Reading;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Keeps the questions that devices save, so that an answer is graded against the text it was for.</summary>
public sealed class OfflineSnapshots(
    IDbContextFactory<InterviewDb> contexts, ITransactionRunner transactions, QuestionSnapshots snapshots)
{
    /// <summary>Stores the questions' texts. It writes nothing if all of them are stored already.</summary>
    public async Task Save(IReadOnlyCollection<Question> questions)
    {
        var missing = await new SeenQuestions(contexts, snapshots).ListUnseen(questions);
        if (missing.Count > 0)
        {
            await transactions.Run(db => QuestionSnapshots.SaveAll(db, missing), CancellationToken.None);
        }
    }

    /// <summary>Finds a question's version by an untrusted hash, or returns null if its text is unknown.</summary>
    public async Task<Question?> Find(Question current, string hash)
    {
        if (hash == current.ContentHash)
        {
            return current;
        }

        if (!hash.All(char.IsAsciiHexDigit))
        {
            return null;
        }

        await using var db = await contexts.CreateDbContextAsync();
        var stored = await db.Contents.SingleOrDefaultAsync(row => row.Hash == hash && row.QuestionId == current.Id);
        var source = stored?.Source ?? ArchivedQuestions.FindSource(current.Id);
        if (source is null || QuestionReader.ComputeHash(source) != hash)
        {
            return null;
        }

        return snapshots.Restore(new() { Hash = hash, QuestionId = current.Id, Source = source, ReaderVersion = 1 });
    }
}
