using System.Buffers.Text;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Interview.Data.Deletions;
using Interview.Data.Live;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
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
    /// <returns>The outcome. If any event is refused, none is added.</returns>
    public async Task<MockOutcome> Add(
        Guid user, Guid id, Func<MockSession, IEnumerable<NewMockEvent>> next, CancellationToken cancel = default)
    {
        while (await Find(user, id, cancel) is { } session)
        {
            ImmutableArray<NewMockEvent> events = [.. next(session)];
            if (events.IsEmpty)
            {
                return MockOutcome.Succeeded;
            }

            if (await AddIfUnchanged(user, session, events, cancel) is { } outcome)
            {
                return outcome;
            }
        }

        return MockOutcome.NotFound;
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
    public async Task<MockCommandResult<Guid?>> Swap(
        Guid user, Guid id, string mock, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        return await transactions.Run<MockCommandResult<Guid?>>(async db =>
        {
            var session = await MockSessionStore.LockAndLoad(db, user, id);
            if (session is null)
            {
                return new(MockOutcome.NotFound);
            }

            if (!session.HasPartner)
            {
                return new(MockOutcome.NoPartner);
            }

            var before = await db.MockSessions.SingleAsync(row => row.Id == id);
            var row = CreateSwappedSession(before, session.Role, mock, now);
            var swapped = new NewMockEvent(session.Role, MockEventKind.Swapped, $"{row.Id}");
            var outcome = await MockEventStore.Append(db, session, [swapped], now);
            if (outcome != MockOutcome.Succeeded)
            {
                return new(outcome);
            }

            db.MockSessions.Add(row);
            await db.SaveChangesAsync();
            return new(MockOutcome.Succeeded, row.Id);
        }, cancel);
    }

    /// <summary>
    /// Deletes an interview for both participants. The candidate can do this, or the interviewer if there's no
    /// candidate. A matched session must have ended.
    /// </summary>
    /// <returns><see cref="MockOutcome.NotFound"/> unless it's an interview that the user can delete.</returns>
    public Task<MockOutcome> Delete(Guid user, Guid id, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            var sessionQuery = MockSeats.QueryForUser(db, user).Where(row => row.Id == id);
            var unmatchedOrEnded = sessionQuery.Where(row => row.MatchId == null
                || db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended));

            var deletable = unmatchedOrEnded.Where(row => row.CandidateId == user || row.CandidateId == null);
            var wasDeleted = await LearnerMocks.TryDelete(db, deletable);
            if (!wasDeleted)
            {
                return MockOutcome.NotFound;
            }

            await DeletionLog.Add(db, DeletionKind.MockInterview, id, time.GetNow());
            await db.PublishChange(id);
            await MockSeats.NotifyRooms(db, QueryPreviousSession(db, user, id));
            return MockOutcome.Succeeded;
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
        var text = $"{id}";
        return MockSeats.QueryForUser(db, user).Where(row => db.MockEvents.Any(eventRow =>
            eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Swapped && eventRow.Text == text));
    }

    /// <summary>Adds the events, or returns null if the interview has changed since they were computed.</summary>
    private Task<MockOutcome?> AddIfUnchanged(
        Guid user, MockSession expected, ImmutableArray<NewMockEvent> events, CancellationToken cancel)
    {
        var now = time.GetNow();
        var id = expected.Id;
        var startsSession = events.Any(next => next.Kind == MockEventKind.Started);
        var snapshot = startsSession ? bank.CreateSnapshot(expected.Mock) : null;
        return transactions.Run<MockOutcome?>(async db =>
        {
            var session = await MockSessionStore.LockAndLoad(db, user, id);
            if (session is null)
            {
                return MockOutcome.NotFound;
            }

            if (session.Events.Length != expected.Events.Length)
            {
                return null;
            }

            var outcome = await MockEventStore.Append(db, session, events, now);
            if (outcome == MockOutcome.Succeeded && snapshot is not null)
            {
                await MockSnapshots.Save(db, db.MockSessions.Where(row => row.Id == id), session.Mock, snapshot);
            }

            return outcome;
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
