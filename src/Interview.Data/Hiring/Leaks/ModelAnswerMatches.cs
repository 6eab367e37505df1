using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Leaks;

/// <summary>Flags written answers and code that match a public model answer, or their own question's.</summary>
public sealed class ModelAnswerMatches(TeamAuthorizer authorizer, GradedAttempts attempts, IQuestionSource bank)
{
    private volatile ModelAnswerIndex _index = new([]);

    /// <summary>Finds the model answer that a response matches, or returns null.</summary>
    internal ModelAnswerMatch? Find(Question question, string? response)
    {
        if (response is null || !HasModelAnswer(question))
        {
            return null;
        }

        return GetIndex().Find(question, response);
    }

    /// <summary>Ignores a revised model answer, which no one could have copied. It may even be their words.</summary>
    public ModelAnswerMatch? Find(AttemptItem item) => Find(item.Asked.Question, item.Response);

    /// <summary>
    /// Returns the given candidates who have an answer that matches a model answer. Reads only their answers.
    /// </summary>
    public async Task<IReadOnlySet<Guid>?> ListFlagged(
        Guid user, Guid teamId, Guid assessment, IEnumerable<Guid> candidates, CancellationToken cancel = default)
    {
        var ids = candidates.ToList();
        var stored = await authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            var sessions = context.Db.Candidates.Where(candidate => ids.Contains(candidate.Id))
                .Select(candidate => candidate.SessionId);

            // With the quiz in the query, SQLite would start from all of its attempts.
            var quiz = GradedAttempts.GetQuizSlug(assessment);
            var found = await GradedAttempts.QueryFinishedSessions(context.Db, context.Now)
                .Where(session => sessions.Contains(session.Id))
                .Select(session => new { session.Id, session.Quiz })
                .ToListAsync(cancel);
            var finishedIds = found.Where(session => session.Quiz == quiz).Select(session => session.Id).ToList();
            var finished = context.Db.Sessions.Select(session => session.Id).Where(id => finishedIds.Contains(id));

            // Older sets don't record question kinds, so a question without a kind may have a model answer.
            return await attempts.LoadStored(
                context.Db, row, finished, item => item.Kind is null or "open" or "code", cancel);
        }, cancel);
        return stored?.Grade(drawsVariants: true)
            .Where(attempt => attempt.Items.Any(item => Find(item) is not null))
            .Select(attempt => attempt.Candidate?.Id)
            .OfType<Guid>()
            .ToHashSet();
    }

    private static bool HasModelAnswer(Question question) => question is OpenQuestion or CodeQuestion;

    /// <summary>Builds the index on first use, and again after the content changes.</summary>
    private ModelAnswerIndex GetIndex()
    {
        var questions = bank.QuestionsWithRetired.Concat(bank.MockQuestions).Where(HasModelAnswer).ToImmutableArray();
        if (!_index.Questions.SequenceEqual(questions))
        {
            _index = new ModelAnswerIndex(questions);
        }

        return _index;
    }
}
