using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Stores the history of a team's questions and question sets.</summary>
internal static class TeamQuestionEvents
{
    /// <summary>Lists the events in order.</summary>
    public static Task<List<TeamQuestionEvent>> List(TeamContext context, Guid questionId, CancellationToken cancel) =>
        context.Db.TeamQuestionEvents
            .Where(row => row.QuestionId == questionId)
            .OrderBy(row => row.Id)
            .Select(row => new TeamQuestionEvent(
                row.At,
                context.Db.Accounts
                    .Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault(),
                row.Step,
                row.ContentHash,
                row.Comment))
            .ToListAsync(cancel);

    /// <summary>Copies these questions' stored texts into their histories. Call it before replacing them.</summary>
    public static Task<int> KeepTexts(TeamContext context, List<Guid> items)
    {
        var questions = context.Db.OwnQuestions;
        return context.Db.TeamQuestionEvents
            .Where(row => items.Contains(row.QuestionId) && row.Step == ReviewStep.Written && row.Source == null)
            .Where(row => questions.Any(stored => stored.Id == row.QuestionId && stored.ContentHash == row.ContentHash))
            .ExecuteUpdateAsync(rows => rows.SetProperty(
                row => row.Source, row => questions.First(stored => stored.Id == row.QuestionId).Source));
    }

    /// <summary>Saves a member's action on an questionId, and queues its notifications.</summary>
    public static async Task Add(
        TeamContext context, Guid questionId, string contentHash, ReviewStep step, string comment)
    {
        AddUnsaved(context, questionId, contentHash, step, comment);
        await TeamNotifications.NotifyStep(context, questionId, step);
        await context.Db.SaveChangesAsync();
    }

    /// <summary>Records a member's action, to be saved with the rest of the change.</summary>
    public static void AddUnsaved(
        TeamContext context, Guid questionId, string contentHash, ReviewStep step, string comment) =>
        context.Db.TeamQuestionEvents.Add(new TeamQuestionEventRow
        {
            QuestionId = questionId,
            Id = Guid.CreateVersion7(context.Now),
            TeamId = context.TeamId,
            At = context.Now,
            By = context.User,
            Step = step,
            ContentHash = contentHash,
            Comment = comment,
        });
}
