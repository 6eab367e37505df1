using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Stores the history of a team's questions and question sets.</summary>
internal static class TeamQuestionEvents
{
    /// <summary>Lists the events in order.</summary>
    public static Task<List<TeamQuestionEvent>> List(TeamContext work, Guid item, CancellationToken cancel) =>
        work.Db.TeamQuestionEvents
            .Where(row => row.QuestionId == item)
            .OrderBy(row => row.Id)
            .Select(row => new TeamQuestionEvent(
                row.At,
                work.Db.Accounts
                    .Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault(),
                row.Step,
                row.ContentHash,
                row.Comment))
            .ToListAsync(cancel);

    /// <summary>Copies these questions' stored texts into their histories. Call it before replacing them.</summary>
    public static Task<int> KeepTexts(TeamContext work, List<Guid> items)
    {
        var questions = work.Db.OwnQuestions;
        return work.Db.TeamQuestionEvents
            .Where(row => items.Contains(row.QuestionId) && row.Step == TeamQuestionStep.Written && row.Source == null)
            .Where(row => questions.Any(stored => stored.Id == row.QuestionId && stored.ContentHash == row.ContentHash))
            .ExecuteUpdateAsync(rows => rows.SetProperty(
                row => row.Source, row => questions.First(stored => stored.Id == row.QuestionId).Source));
    }

    /// <summary>Saves a member's action on an item, and queues its notifications.</summary>
    public static async Task Add(TeamContext work, Guid item, string contentHash, TeamQuestionStep step, string comment)
    {
        AddUnsaved(work, item, contentHash, step, comment);
        await TeamNotifications.NotifyStep(work, item, step);
        await work.Db.SaveChangesAsync();
    }

    /// <summary>Records a member's action, to be saved with the rest of the change.</summary>
    public static void AddUnsaved(
        TeamContext work, Guid item, string contentHash, TeamQuestionStep step, string comment) =>
        work.Db.TeamQuestionEvents.Add(new TeamQuestionEventRow
        {
            QuestionId = item,
            Id = Guid.CreateVersion7(work.Now),
            TeamId = work.TeamId,
            At = work.Now,
            By = work.User,
            Step = step,
            ContentHash = contentHash,
            Comment = comment,
        });
}
