using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Looks up invitation links to mock interviews, and seats the users who accept them.</summary>
public sealed class MockInvitations(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Joins an interview in its open seat. A user who already has a seat keeps it.</summary>
    /// <returns>The interview's ID, or null if the link offers the user no seat.</returns>
    public Task<Guid?> Join(Guid user, string inviteKey, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            // An update locks the row until the transaction ends, so only one user gets the seat.
            var open = MockSeats.QueryJoinable(db, inviteKey);
            var seated = await open.Where(row => row.InterviewerId == null && row.CandidateId != user)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InterviewerId, user));
            if (seated == 0)
            {
                await open.Where(row => row.CandidateId == null && row.InterviewerId != user)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CandidateId, user));
            }

            var joinedSession = MockSeats.QueryForUser(db, user).Where(row => row.InviteKey == inviteKey);
            await MockSeats.NotifyRooms(db, joinedSession);
            return await joinedSession.Select(row => (Guid?)row.Id).SingleOrDefaultAsync();
        }, cancel);

    /// <summary>Joins the session with swapped roles that follows one of the user's interviews.</summary>
    /// <param name="id">The interview that has ended.</param>
    /// <returns>The next session's ID, or null if there's none or it offers the user no seat.</returns>
    public async Task<Guid?> JoinNextSession(Guid user, Guid id, CancellationToken cancel = default)
    {
        var inviteKey = await FindNextSessionKey(user, id, cancel);
        return inviteKey is null ? null : await Join(user, inviteKey, cancel);
    }

    /// <summary>Determines whether a person has a seat in an interview, or can take one.</summary>
    public async Task<bool> CanJoin(Guid? user, string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        if (await MockSeats.QueryJoinable(db, inviteKey).AnyAsync(cancel))
        {
            return true;
        }

        return user is not null
            && await MockSeats.QueryForUser(db, user.Value).AnyAsync(row => row.InviteKey == inviteKey, cancel);
    }

    /// <summary>Returns an invitation link's details, with the user's seat or the open one; null if unknown.</summary>
    public async Task<MockInvitation?> FindInvitation(Guid? user, string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var session = await db.MockSessions.SingleOrDefaultAsync(row => row.InviteKey == inviteKey, cancel);
        if (session is null)
        {
            return null;
        }

        return new MockInvitation(session.Mock, GetRole(session, user), session.Level, session.Minutes);
    }

    /// <summary>Returns the schedule of an invitation link's interview, or null if it isn't scheduled.</summary>
    public async Task<MockAppointment?> FindAppointment(string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.MockSessions
            .Where(row => row.InviteKey == inviteKey && row.ScheduledFor != null)
            .Select(row => new MockAppointment(row.Id, row.Mock, row.ScheduledFor!.Value, row.Minutes))
            .SingleOrDefaultAsync(cancel);
    }

    private async Task<string?> FindNextSessionKey(Guid user, Guid id, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        if (await MockSessionStore.Load(db, user, id, cancel) is not { NextSession: { } next })
        {
            return null;
        }

        return await db.MockSessions.Where(row => row.Id == next).Select(row => row.InviteKey)
            .SingleOrDefaultAsync(cancel);
    }

    private static MockRole GetRole(MockSessionRow session, Guid? user)
    {
        if (session.CandidateId is not null)
        {
            return session.CandidateId == user ? MockRole.Candidate : MockRole.Interviewer;
        }

        var isInterviewer = user is not null && session.InterviewerId == user;
        return isInterviewer ? MockRole.Interviewer : MockRole.Candidate;
    }
}
