using System.Buffers.Text;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Interview.Data.Deletions;
using Interview.Data.Live;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// Runs solo and partner mock interviews. Each change gets a per-interview sequence number, so a client can resume
/// from its last number on any server.
/// </summary>
public sealed class MockSessions(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    ChangeNotifier changes,
    TimeProvider time,
    IQuestionSource bank)
{
    /// <summary>The maximum length of a message, in characters.</summary>
    public const int MaxMessageLength = MockRules.MaxMessageLength;

    /// <summary>Creates a mock interview. The clock doesn't run until the interview is started.</summary>
    /// <param name="mock">The slug of the mock interview in the bank.</param>
    /// <param name="level">The candidate's target level.</param>
    /// <param name="minutes">The duration in minutes.</param>
    /// <param name="partner">
    /// The settings for a partner who joins by link, or null for the built-in interviewer.
    /// </param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The interview's ID.</returns>
    public Task<Guid> Create(
        Guid user, string mock, InterviewLevel level, int minutes, Partner? partner, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var role = partner?.OwnRole ?? MockRole.Candidate;
        var row = new MockSessionRow
        {
            Id = Guid.CreateVersion7(now),
            Mock = mock,
            Level = level,
            Minutes = minutes,
            CandidateId = role == MockRole.Candidate ? user : null,
            InterviewerId = role == MockRole.Interviewer ? user : null,
            InviteKey = partner is null ? null : CreateKey(),
            ScheduledFor = partner?.ScheduledFor,
            CreatedAt = now,
        };
        return transactions.Run(async db =>
        {
            db.MarkLearnerChanged(user);
            db.MockSessions.Add(row);
            await db.SaveChangesAsync();
            return row.Id;
        }, cancel);
    }

    /// <summary>Returns a user's view of an interview, or null if they aren't a participant.</summary>
    public async Task<MockSession?> Find(Guid? user, Guid id, CancellationToken cancel = default)
    {
        if (user is not { } person)
        {
            return null;
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        var session = await MockSessionStore.Load(db, person, id, cancel);
        if (session is { IsWithFriend: true, HasPartner: false, IsStarted: false })
        {
            return session with { AwaitsSwappedPartner = await QueryPreviousSession(db, person, id).AnyAsync(cancel) };
        }

        if (session is not { IsAlone: true, IsEnded: false })
        {
            return session;
        }

        var interviews = await ShortMocks.Load(db, person, cancel);
        return session with
        {
            OtherSessions = await MockSessionStore.ListOtherSessions(db, person, session.Mock, id, cancel),
            SeenDrills = [.. interviews.Select(interview => interview.Drill).OfType<SeenDrill>()],
        };
    }

    /// <summary>
    /// Adds events. They're computed outside the transaction, since that can take a simulation or a whole review. If
    /// another event gets in first, they're computed again, so two clicks ask one question.
    /// </summary>
    /// <param name="id">The interview.</param>
    /// <param name="next">Returns the events to add, if any, given the interview's current state.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>A refusal if any event isn't allowed. Then none is added.</returns>
    public async Task<Result<Done>> Add(
        Guid user, Guid id, Func<MockSession, IEnumerable<MockEvent>> next, CancellationToken cancel = default)
    {
        while (await Find(user, id, cancel) is { } session)
        {
            ImmutableArray<MockEvent> events = [.. next(session)];
            if (events.IsEmpty)
            {
                return new Done();
            }

            var isAdded = await AddIfUnchanged(user, session, events, cancel);
            if (isAdded is Refusal refusal)
            {
                return refusal;
            }

            if (isAdded is true)
            {
                return new Done();
            }
        }

        return MockRefusal.Missing;
    }

    /// <summary>Adds the events for a button of a solo mock's step.</summary>
    /// <param name="id">The interview.</param>
    /// <param name="createHandler">Returns the button's handler, given the interview's current state.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<Done>> ExecuteStep(
        Guid user, Guid id, Func<MockSession, StepHandler> createHandler, CancellationToken cancel = default)
    {
        StepHandler? handler = null;
        var added = await Add(user, id, session =>
        {
            handler = createHandler(session);
            return handler.Handle();
        }, cancel);
        if (handler?.Refusal is { } reason)
        {
            return new MockRefusal.StepRefused(reason);
        }

        return added;
    }

    /// <summary>Streams an interview's change numbers, starting with the current one.</summary>
    /// <param name="id">The interview.</param>
    public async IAsyncEnumerable<int> WatchChanges(
        Guid user, Guid id, [EnumeratorCancellation] CancellationToken cancel)
    {
        // Subscribe before reading, so that no change is missed in between.
        using var subscription = changes.Subscribe(id);
        int? lastReported = null;
        while (await FindLastChange(user, id, cancel) is { } changeNumber)
        {
            if (changeNumber != lastReported)
            {
                lastReported = changeNumber;
                yield return changeNumber;
            }

            await subscription.WaitForChange(cancel);
        }
    }

    /// <summary>Creates a second session with the participants' roles swapped and another mock interview.</summary>
    /// <remarks>The partner's seat stays open for <see cref="MockInvitations.JoinNextSession"/>.</remarks>
    /// <returns>The new session's ID, which is also recorded in the first session.</returns>
    public async Task<Result<Guid>> Swap(
        Guid user, Guid id, string mock, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        return await transactions.Run<Result<Guid>>(async db =>
        {
            var session = await MockSessionStore.LockAndLoad(db, user, id);
            if (session is null)
            {
                return MockRefusal.Missing;
            }

            if (!session.HasPartner)
            {
                return new MockRefusal.NoPartner();
            }

            var before = await db.MockSessions.SingleAsync(row => row.Id == id);
            var row = CreateSwappedSession(before, session.Role, mock, now);
            var added = await MockEventStore.Append(db, session, [new RolesSwapped(session.Role, row.Id)], now);
            if (added is Refusal refusal)
            {
                return refusal;
            }

            db.MockSessions.Add(row);
            await db.SaveChangesAsync();
            return row.Id;
        }, cancel);
    }

    /// <summary>
    /// Deletes an interview for both participants. The candidate can do this, or the interviewer if there's no
    /// candidate. A matched session must have ended.
    /// </summary>
    /// <returns><see cref="Refusal.NotFound"/> unless it's an interview that the user can delete.</returns>
    public Task<Result<Done>> Delete(Guid user, Guid id, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            var sessionQuery = MockSeats.QueryForUser(db, user).Where(row => row.Id == id);
            var unmatchedOrEnded = sessionQuery.Where(row => row.MatchId == null
                || db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended));

            var deletable = unmatchedOrEnded.Where(row => row.CandidateId == user || row.CandidateId == null);
            var wasDeleted = await LearnerMocks.TryDelete(db, deletable);
            if (!wasDeleted)
            {
                return MockRefusal.Missing;
            }

            await DeletionLog.Add(db, DeletionKind.MockInterview, id, time.GetNow());
            await db.PublishChange(id);
            await MockSeats.NotifyRooms(db, QueryPreviousSession(db, user, id));
            return new Done();
        }, cancel);

    private static MockSessionRow CreateSwappedSession(
        MockSessionRow before, MockRole oldRole, string mock, DateTimeOffset now) => new()
        {
            Id = Guid.CreateVersion7(now),
            Mock = mock,
            Level = before.Level,
            Minutes = before.Minutes,
            CandidateId = oldRole == MockRole.Interviewer ? before.InterviewerId : null,
            InterviewerId = oldRole == MockRole.Candidate ? before.CandidateId : null,
            InviteKey = CreateKey(),
            CreatedAt = now,
        };

    /// <summary>Queries the user's session in which a swap created this one, if there is one.</summary>
    private static IQueryable<MockSessionRow> QueryPreviousSession(InterviewDb db, Guid user, Guid id)
    {
        var text = MockEventFormat.Write(new RolesSwapped(MockRole.Candidate, id)).Text;
        return MockSeats.QueryForUser(db, user).Where(row => db.MockEvents.Any(eventRow =>
            eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Swapped && eventRow.Text == text));
    }

    /// <summary>Adds the events, or returns false if the interview has changed since they were computed.</summary>
    private Task<Result<bool>> AddIfUnchanged(
        Guid user, MockSession expected, ImmutableArray<MockEvent> events, CancellationToken cancel)
    {
        var now = time.GetNow();
        var id = expected.Id;
        var startsSession = events.Any(next => next is MockStarted);
        var snapshot = startsSession ? bank.CreateSnapshot(expected.Mock) : null;
        return transactions.Run<Result<bool>>(async db =>
        {
            var session = await MockSessionStore.LockAndLoad(db, user, id);
            if (session is null)
            {
                return MockRefusal.Missing;
            }

            if (session.Events.Length != expected.Events.Length)
            {
                return false;
            }

            var added = await MockEventStore.Append(db, session, events, now);
            if (added is Done && snapshot is not null)
            {
                await MockSnapshots.Save(db, db.MockSessions.Where(row => row.Id == id), session.Mock, snapshot);
            }

            return added.Map(_ => true);
        }, cancel);
    }

    /// <summary>Returns the number of the latest change, or null if the user has no seat.</summary>
    private async Task<int?> FindLastChange(Guid user, Guid id, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await MockSeats.QueryForUser(db, user).Where(row => row.Id == id).Select(row => (int?)row.LastChange)
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>Creates 22 characters that encode 128 random bits.</summary>
    internal static string CreateKey() =>
        Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
}
