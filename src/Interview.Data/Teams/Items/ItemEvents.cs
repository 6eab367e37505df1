using Interview.Data.Model;
using Interview.Data.Teams.Messages;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Items;

/// <summary>Stores the history of a team's questions and question sets.</summary>
internal static class ItemEvents
{
    /// <summary>Lists the events in order.</summary>
    public static Task<List<ItemEvent>> List(TeamContext work, Guid item, CancellationToken cancel) =>
        work.Db.ItemEvents
            .Where(row => row.ItemId == item)
            .OrderBy(row => row.Id)
            .Select(row => new ItemEvent(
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
        return work.Db.ItemEvents
            .Where(row => items.Contains(row.ItemId) && row.Step == ItemStep.Written && row.Source == null)
            .Where(row => questions.Any(stored => stored.Id == row.ItemId && stored.ContentHash == row.ContentHash))
            .ExecuteUpdateAsync(rows => rows.SetProperty(
                row => row.Source, row => questions.First(stored => stored.Id == row.ItemId).Source));
    }

    /// <summary>Saves a member's action on an item, and queues its notifications.</summary>
    public static async Task Add(TeamContext work, Guid item, string contentHash, ItemStep step, string comment)
    {
        AddUnsaved(work, item, contentHash, step, comment);
        await TeamNotifications.NotifyStep(work, item, step);
        await work.Db.SaveChangesAsync();
    }

    /// <summary>Records a member's action, to be saved with the rest of the change.</summary>
    public static void AddUnsaved(TeamContext work, Guid item, string contentHash, ItemStep step, string comment) =>
        work.Db.ItemEvents.Add(new ItemEventRow
        {
            ItemId = item,
            Id = Guid.CreateVersion7(work.Now),
            TeamId = work.TeamId,
            At = work.Now,
            By = work.User,
            Step = step,
            ContentHash = contentHash,
            Comment = comment,
        });
}
