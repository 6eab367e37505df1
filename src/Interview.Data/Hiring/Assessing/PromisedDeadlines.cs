using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The rule for who would lose time to a new deadline.</summary>
public static class PromisedDeadlines
{
    /// <summary>Determines whether someone can still start, and would have less time to.</summary>
    public static bool LosesTimeTo(this Candidate person, DateTimeOffset deadline) =>
        person.Status is InvitationStatus.Invited or InvitationStatus.Undelivered && deadline < person.Deadline;

    internal static async Task<bool> DoesAnyoneLoseTime(
        TeamContext context, IQueryable<CandidateRow> invited, DateTimeOffset deadline)
    {
        var records = await InvitationRecord.Query(context.Db, invited.Where(row => row.SessionId == null), context.Now)
            .ToListAsync();
        return records.Exists(record => record.ToCandidate(context.Now).LosesTimeTo(deadline));
    }
}
