using Interview.Data.Hiring;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>Gives the live interviews of format 5, which any reviewer could score, a panel and an end.</summary>
/// <remarks>
/// The panel consists of the members who drafted or submitted a scorecard, plus the creator if none was submitted. An
/// interview counts as ended if it has a scorecard or has shown a question.
/// </remarks>
internal sealed class Step03InterviewPanels : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        foreach (var interview in await db.LiveInterviews.Where(row => row.CreatedBy == null).ToListAsync(cancel))
        {
            await using var transaction = await db.Database.BeginTransactionAsync(cancel);
            await Upgrade(db, interview, cancel);
            await transaction.CommitAsync(cancel);
            db.ChangeTracker.Clear();
        }
    }

    private static async Task Upgrade(InterviewDb db, LiveInterviewRow interview, CancellationToken cancel)
    {
        var creator = await db.AuditEntries
            .Where(entry => entry.Subject == interview.CandidateId && entry.Action == TeamAction.AddedInterview)
            .Where(entry => entry.At == interview.CreatedAt)
            .Select(entry => entry.By)
            .FirstOrDefaultAsync(cancel);
        var scorecards = await db.Scorecards.Where(card => card.InterviewId == interview.Id).ToListAsync(cancel);
        var submitted = scorecards.FindAll(card => card.Content is not null);
        var id = interview.Id.ToString();

        // The panel starts with the members who have a draft for this interview.
        var panel = await db.Drafts.Where(draft => draft.Text != "" && draft.Name.Contains(id))
            .Select(draft => draft.UserId)
            .ToHashSetAsync(cancel);

        // If others have scored the interview, a creator who wrote nothing is assumed to have only set it up.
        if (submitted.Count == 0 && creator != Guid.Empty)
        {
            panel.Add(creator);
        }

        // A scorecard without content means that the member opted out.
        panel.ExceptWith(scorecards.Select(card => card.MemberId));
        panel.UnionWith(submitted.Select(card => card.MemberId));
        var existingMembers = await db.PanelMembers
            .Where(row => row.InterviewId == interview.Id)
            .Select(row => row.MemberId)
            .ToListAsync(cancel);
        panel.ExceptWith(existingMembers);
        db.PanelMembers.AddRange(panel.Select(member =>
            new PanelMemberRow { InterviewId = interview.Id, MemberId = member, AddedAt = interview.CreatedAt }));
        await db.SaveChangesAsync(cancel);

        // End the interview, so that its last question doesn't reappear on the screen. Showing a question resumes it.
        var endedAt = submitted.Max(card => (DateTimeOffset?)card.At) ?? interview.ShownAt;
        await db.LiveInterviews.Where(row => row.Id == interview.Id).ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.CreatedBy, creator).SetProperty(row => row.EndedAt, endedAt), cancel);
    }
}
