using Interview.Data.Code;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Publishes the end of an attempt. It ignores sessions that don't belong to a candidate.</summary>
internal static class AttemptCompletion
{
    /// <summary>Publishes the end of an attempt, at most once.</summary>
    /// <returns>False while code awaits its verdict, because the event must not precede the result.</returns>
    public static async Task<bool> TryPublish(InterviewDb db, Guid session, DateTimeOffset now)
    {
        await db.LockSession(session);
        if (await SessionCode.QueryPending(db, session).AnyAsync())
        {
            return false;
        }

        var rows = db.Candidates.Where(row => row.SessionId == session);
        await InvitationStore.Apply(db, rows, now, invitation => invitation.PublishEnd());
        return true;
    }

    /// <summary>
    /// Schedules an ended attempt to be republished. Call it after saving an answer, because another node may have
    /// published the result without it.
    /// </summary>
    public static async Task RepeatIfEnded(InterviewDb db, SessionRow session, DateTimeOffset now)
    {
        if (session.EndedAt(now) is not null)
        {
            var rows = db.Candidates.Where(row => row.SessionId == session.Id && row.IsFinished);
            await InvitationStore.Apply(db, rows, now, invitation => invitation.RetractEnd());
        }
    }
}
