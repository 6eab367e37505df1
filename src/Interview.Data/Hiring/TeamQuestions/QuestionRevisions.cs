using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>
/// Applies the edits that candidates can't see, such as a new model answer, to the tests and interviews that already
/// have the question. A revision is a later text that asks and scores the same as a snapshot.
/// </summary>
public sealed class QuestionRevisions(QuestionSnapshots snapshots)
{
    /// <summary>Revises the snapshots of these questions. Call it whenever a text is published.</summary>
    internal async Task Save(TeamContext context, IEnumerable<Question> published)
    {
        var texts = published.ToDictionary(question => question.Id, StringComparer.Ordinal);
        if (texts.Count == 0)
        {
            return;
        }

        var ids = texts.Keys.ToList();
        foreach (var snapshot in await context.Db.Contents.Where(row => ids.Contains(row.QuestionId)).ToListAsync())
        {
            await Revise(context, snapshot, texts[snapshot.QuestionId], previous: snapshot.RevisedSource);
        }
    }

    /// <summary>
    /// Revises a question's snapshots while a member keeps typing. If they go on to change what's asked, the model
    /// answer that they typed first may belong to the new question, so it's taken back.
    /// </summary>
    internal async Task ContinueEdit(TeamContext context, Question text)
    {
        foreach (var snapshot in await context.Db.Contents.Where(row => row.QuestionId == text.Id).ToListAsync())
        {
            await Revise(context, snapshot, text, snapshot.PreviousRevisedSource);
        }
    }

    /// <summary>Returns a function that gives each of these questions' revision, or else the question.</summary>
    internal async Task<Func<Question, Question>> Load(
        InterviewDb db, IEnumerable<Question> questions, CancellationToken cancel)
    {
        var hashes = questions.Select(question => question.ContentHash).Distinct(StringComparer.Ordinal).ToList();
        var revisions = await db.Contents
            .Where(row => EF.Parameter(hashes).Contains(row.Hash) && row.RevisedSource != null)
            .ToDictionaryAsync(row => row.Hash, Restore, StringComparer.Ordinal, cancel);
        return question => revisions.GetValueOrDefault(question.ContentHash)?.DrawLike(question) ?? question;
    }

    private async Task Revise(TeamContext context, ContentRow snapshot, Question text, string? previous)
    {
        var source = previous;
        if (text.ContentHash == snapshot.Hash)
        {
            source = null;
        }
        else if (QuestionEdit.AsksTheSame(snapshots.Restore(snapshot), text))
        {
            source = text.Source;
        }

        if (source != snapshot.RevisedSource || previous != snapshot.PreviousRevisedSource)
        {
            await context.Db.Contents.Where(row => row.Hash == snapshot.Hash).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.RevisedSource, source)
                .SetProperty(row => row.PreviousRevisedSource, previous));
        }
    }

    private Question Restore(ContentRow snapshot) => snapshots.Restore(
        snapshot with { Hash = LinkKey.Hash(snapshot.RevisedSource!), Source = snapshot.RevisedSource! });
}
