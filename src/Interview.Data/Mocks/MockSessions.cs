using System.Buffers.Text;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Interview.Data.Live;
using Interview.Data.Model;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.Data.Writing;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// Stores solo and partner mock interviews. Each change gets a per-interview sequence number, so a client can resume
/// from its last number on any server.
/// </summary>
public sealed class MockSessions
{
    /// <summary>The maximum length of a document, in characters (about 30,000 words).</summary>
    public const int MaxDocumentLength = MockRules.MaxDocumentLength;

    /// <summary>The maximum length of a message, in characters.</summary>
    public const int MaxMessageLength = MockRules.MaxMessageLength;

    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly ChangeNotifier _changes;
    private readonly TimeProvider _time;
    private readonly IQuestionSource _bank;

    internal MockSessions(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        ChangeNotifier changes,
        TimeProvider time,
        IQuestionSource bank)
    {
        (_transactions, _contexts, _changes, _time) = (transactions, contexts, changes, time);
        _bank = bank;
    }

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
        var now = _time.GetNow();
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
        return _transactions.Run(async db =>
        {
            db.MockSessions.Add(row);
            await db.SaveChangesAsync();
            return row.Id;
        }, cancel);
    }

    /// <summary>Joins an interview in its open seat. A user who already has a seat keeps it.</summary>
    /// <returns>The interview's ID, or null if it doesn't exist or both seats are taken.</returns>
    public Task<Guid?> Join(Guid user, string inviteKey, CancellationToken cancel = default) =>
        _transactions.Run(async db =>
        {
            // An update locks the row until the transaction ends, so only one user gets the seat.
            var open = MockSeats.QueryJoinable(db, inviteKey);
            _ = await open.Where(row => row.InterviewerId == null && row.CandidateId != user)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InterviewerId, user)) == 1
                || await open.Where(row => row.CandidateId == null && row.InterviewerId != user)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CandidateId, user)) == 1;
            var own = MockSeats.QueryForUser(db, user).Where(row => row.InviteKey == inviteKey);
            await MockSeats.NotifyRooms(db, own);
            return await own.Select(row => (Guid?)row.Id).SingleOrDefaultAsync();
        }, cancel);

    /// <summary>Determines whether a person has a seat in an interview, or can take one.</summary>
    public async Task<bool> CanJoin(Guid? user, string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await MockSeats.QueryJoinable(db, inviteKey).AnyAsync(cancel)
            || (user is { } person
                && await MockSeats.QueryForUser(db, person).AnyAsync(row => row.InviteKey == inviteKey, cancel));
    }

    /// <summary>Returns an invitation link's details, with the user's seat or the open one; null if unknown.</summary>
    public async Task<MockInvitation?> FindInvitation(Guid? user, string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        if (await db.MockSessions.SingleOrDefaultAsync(row => row.InviteKey == inviteKey, cancel) is not { } invited)
        {
            return null;
        }

        var isCandidate = invited.CandidateId is null
            ? user is null || invited.InterviewerId != user
            : invited.CandidateId == user;
        return new MockInvitation(
            invited.Mock, isCandidate ? MockRole.Candidate : MockRole.Interviewer, invited.Level, invited.Minutes);
    }

    /// <summary>Returns the hiring team that hosts an invitation link's interview, or null if there's none.</summary>
    public async Task<MockHost?> FindHost(string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.MockSessions.SingleOrDefaultAsync(row => row.InviteKey == inviteKey, cancel) is { } invited
            ? await CandidateInterviews.FindHost(db, invited, cancel)
            : null;
    }

    /// <summary>Returns the schedule of an invitation link's interview, or null if it isn't scheduled.</summary>
    public async Task<MockAppointment?> FindAppointment(string inviteKey, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.MockSessions
            .Where(row => row.InviteKey == inviteKey && row.ScheduledFor != null)
            .Select(row => new MockAppointment(row.Id, row.Mock, row.ScheduledFor!.Value, row.Minutes))
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>Returns a user's view of an interview, or null if they aren't a participant.</summary>
    public async Task<MockSession?> Find(Guid? user, Guid id, CancellationToken cancel = default)
    {
        if (user is not { } person)
        {
            return null;
        }

        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await LoadSession(db, person, id, cancel);
    }

    /// <summary>
    /// Returns the interview for a report's share key, or null unless its candidate can see the report.
    /// </summary>
    public async Task<MockSession?> FindShared(string shareKey, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.MockSessions.SingleOrDefaultAsync(row => row.ShareKey == shareKey, cancel)
            is { CandidateId: { } candidate } row
            && await LoadSession(db, candidate, row.Id, cancel) is { ShowsReport: true } session
            ? session
            : null;
    }

    /// <summary>Lists summaries of a user's interviews, newest first.</summary>
    public async Task<ImmutableArray<MockSummary>> ListForUser(Guid? user, CancellationToken cancel = default)
    {
        if (user is not { } person)
        {
            return [];
        }

        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var rows = await MockSeats.QueryForUser(db, person)
            .OrderByDescending(row => row.Id)
            .Select(row => new
            {
                Round = row,
                IsStarted = db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Started),
                IsEnded =
                    db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended),
            })
            .ToListAsync(cancel);
        var snapshots = await MockSnapshots.Load(db, rows.Select(row => row.Round), cancel);
        var summaries = rows.Select(row => new MockSummary(
            row.Round.Id,
            row.Round.Mock,
            row.Round.Level,
            row.Round.Minutes,
            row.Round.CandidateId == person ? MockRole.Candidate : MockRole.Interviewer,
            row.Round.ScheduledFor,
            row.Round.CreatedAt,
            row.IsStarted,
            row.IsEnded,
            row.Round.IsAssessed)
        {
            Snapshot = snapshots.GetValueOrDefault(row.Round.Id),
        });
        return [.. summaries];
    }

    /// <summary>Adds snapshots to the rounds that an earlier release started.</summary>
    /// <param name="findSnapshot">Gives the snapshot for a mock or exercise, or null if its text is unknown.</param>
    public async Task BackfillSnapshots(Func<string, string?> findSnapshot, CancellationToken cancel = default)
    {
        await using var reader = await _contexts.CreateDbContextAsync(cancel);
        var mocks = MockSnapshots.QueryRoundsWithoutSnapshot(reader).Select(row => row.Mock).Distinct();
        foreach (var mock in await mocks.ToListAsync(cancel))
        {
            if (findSnapshot(mock) is { } snapshot)
            {
                await _transactions.Run(async db =>
                {
                    var rounds = MockSnapshots.QueryRoundsWithoutSnapshot(db).Where(row => row.Mock == mock);
                    await MockSnapshots.Save(db, rounds, mock, snapshot);
                    return true;
                }, cancel);
            }
        }
    }

    /// <summary>
    /// Returns the grade and result events of a user's finished interviews, in order, by interview ID.
    /// </summary>
    public async Task<ILookup<Guid, MockEvent>> ListGrades(Guid person, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var marks = await MockSeats.QueryForUser(db, person)
            .Where(row => !row.IsAssessed || row.InterviewerId == person)
            .Where(
                row => db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended))
            .Join(db.MockEvents, row => row.Id, eventRow => eventRow.SessionId, (_, eventRow) => eventRow)
            .Where(eventRow => eventRow.Kind == MockEventKind.Marked
                || (eventRow.Kind == MockEventKind.Reviewed && eventRow.Text.StartsWith("result ")))
            .OrderBy(eventRow => eventRow.Number)
            .ToListAsync(cancel);
        return marks.ToLookup(
            eventRow => eventRow.SessionId,
            eventRow => new MockEvent(eventRow.Number, eventRow.At, eventRow.By, eventRow.Kind, eventRow.Text));
    }

    /// <summary>
    /// Adds events. They're computed outside the transaction, since that can take a simulation or a whole review. If
    /// another event gets in first, they're computed again, so two clicks ask one question.
    /// </summary>
    /// <param name="id">The interview.</param>
    /// <param name="next">Returns the events to add, if any, given the interview's current state.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>False, with nothing added, if the user isn't a participant or any event isn't allowed.</returns>
    public async Task<bool> Add(
        Guid user, Guid id, Func<MockSession, IEnumerable<NewMockEvent>> next, CancellationToken cancel = default)
    {
        while (await Find(user, id, cancel) is { } session)
        {
            ImmutableArray<NewMockEvent> events = [.. next(session)];
            if (events.IsEmpty)
            {
                return true;
            }

            if (await AddIfUnchanged(user, session, events, cancel) is { } isAdded)
            {
                return isAdded;
            }
        }

        return false;
    }

    /// <summary>Adds events within the caller's transaction.</summary>
    internal static async Task<bool> Add(
        InterviewDb db, Guid user, Guid id, Func<MockSession, IEnumerable<NewMockEvent>> next, DateTimeOffset now) =>
        await Lock(db, user, id)
        && await LoadSession(db, user, id, CancellationToken.None) is { } session
        && await Append(db, session, [.. next(session)], now);

    /// <summary>Saves a document. After the interview ends, only <see cref="PaperText.LateText"/> changes.</summary>
    /// <param name="id">The interview.</param>
    /// <param name="text">The document's full new text.</param>
    /// <param name="basedOn">The version that was edited, or null to overwrite unconditionally.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>
    /// The document's current text, which differs from the given text after a conflicting edit. Null if the user can't
    /// edit the document or the text is too long.
    /// </returns>
    public async Task<PaperText?> Write(
        Guid user, Guid id, MockPaper paper, string text, int? basedOn, CancellationToken cancel = default)
    {
        if (text.Length > MaxDocumentLength)
        {
            return null;
        }

        var now = _time.GetNow(); // waiting for the database doesn't make a save late
        return await _transactions.Run(async db =>
        {
            if (!await Lock(db, user, id) || !MockRules.CanWrite(await GetRole(db, user, id), paper))
            {
                return null;
            }

            var before = await MockDocumentStore.FindLatest(db, id, paper, now);
            if (before is not null && (before.Text == text || (basedOn is { } number && number != before.Number)))
            {
                return new PaperText(before.Text, before.Number);
            }

            if (before is not null)
            {
                await DocumentVersions.SaveIfSignificant(db, before, text);
            }

            return await SaveDocument(db, id, paper, text, now);
        }, cancel);
    }

    /// <summary>Lists up to 20 earlier versions of the user's notes, estimates, or whiteboard, newest first.</summary>
    /// <param name="session">The interview, as the person sees it.</param>
    /// <param name="paper">The document. Only its author can list its versions.</param>
    public async Task<ImmutableArray<DocumentVersion>> ListVersions(
        MockSession session, MockPaper paper, CancellationToken cancel = default)
    {
        if (!MockRules.CanWrite(session.Role, paper))
        {
            return [];
        }

        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var versions = DocumentVersions.Query(db, session.Id, paper);
        return [.. await versions.Select(row => new DocumentVersion(row.Number, row.Text, row.Until))
            .ToListAsync(cancel)];
    }

    /// <summary>Restores an earlier version of a document, and saves the current text as a version.</summary>
    /// <returns>The restored text, or null if the user has no such version.</returns>
    public Task<PaperText?> Restore(
        Guid user, Guid id, MockPaper paper, int version, CancellationToken cancel = default) =>
        _transactions.Run(async db =>
        {
            var wanted =
                DocumentVersions.Query(db, id, paper).Where(row => row.Number == version).Select(row => row.Text);
            if (!await Lock(db, user, id)
                || !MockRules.CanWrite(await GetRole(db, user, id), paper)
                || await wanted.SingleOrDefaultAsync() is not { } text
                || await MockDocumentStore.FindLatest(db, id, paper, _time.GetNow()) is not { } before)
            {
                return null;
            }

            await DocumentVersions.Save(db, before);
            return (PaperText?)await SaveDocument(db, id, paper, text, _time.GetNow());
        }, cancel);

    /// <summary>Returns the documents that the viewer can read, omitting any that were never saved.</summary>
    /// <param name="session">The interview, as the person sees it.</param>
    /// <param name="after">The last change number seen. Only documents changed since then are returned.</param>
    public async Task<IReadOnlyDictionary<MockPaper, PaperText>> LoadDocuments(
        MockSession session, int after = 0, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var rows = await db.MockPapers
            .Where(row => row.SessionId == session.Id && row.Number > after)
            .ToListAsync(cancel);
        return rows.Where(row => MockRules.CanRead(session.Role, row.Paper))
            .ToDictionary(row => row.Paper, row => new PaperText(row.Text, row.Number)
            {
                LateText = row.LateText == row.Text ? null : row.LateText,
            });
    }

    /// <summary>Streams an interview's change numbers, starting with the current one.</summary>
    /// <param name="id">The interview.</param>
    public async IAsyncEnumerable<int> WatchChanges(
        Guid user, Guid id, [EnumeratorCancellation] CancellationToken cancel)
    {
        // Subscribe before reading, so that no change is missed in between.
        using var watch = _changes.Subscribe(id);
        int? last = null;
        while (await FindLastChange(user, id, cancel) is { } seen)
        {
            if (seen != last)
            {
                last = seen;
                yield return seen;
            }

            await watch.WaitForChange(cancel);
        }
    }

    /// <summary>Creates a second round with the participants' roles swapped and another mock interview.</summary>
    /// <returns>
    /// The new round's ID, also recorded in the first round; null if one exists or there's no partner.
    /// </returns>
    public async Task<Guid?> Swap(Guid user, Guid id, string mock, CancellationToken cancel = default)
    {
        var now = _time.GetNow();
        return await _transactions.Run<Guid?>(async db =>
        {
            if (!await Lock(db, user, id)
                || await LoadSession(db, user, id, CancellationToken.None) is not { HasPartner: true } session)
            {
                return null;
            }

            var before = await db.MockSessions.SingleAsync(row => row.Id == id);
            var row = new MockSessionRow
            {
                Id = Guid.CreateVersion7(now),
                Mock = mock,
                Level = before.Level,
                Minutes = before.Minutes,
                CandidateId = before.InterviewerId,
                InterviewerId = before.CandidateId,
                InviteKey = CreateKey(),
                CreatedAt = now,
            };
            if (!await Append(db, session, [new NewMockEvent(session.Role, MockEventKind.Swapped, $"{row.Id}")], now))
            {
                return null;
            }

            db.MockSessions.Add(row);
            await db.SaveChangesAsync();
            return row.Id;
        }, cancel);
    }

    /// <summary>Creates or revokes the share link for an interview's report.</summary>
    /// <returns>The link's key, or null if no link was created.</returns>
    public Task<string?> Share(Guid candidate, Guid id, bool isShared, CancellationToken cancel = default)
    {
        var key = isShared ? CreateKey() : null;
        return _transactions.Run(async db =>
        {
            var changed = await db.MockSessions
                .Where(row => row.Id == id && row.CandidateId == candidate && !row.IsAssessed)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ShareKey, key));
            return changed == 1 ? key : null;
        }, cancel);
    }

    /// <summary>
    /// Deletes an interview for both participants. The candidate can do this, or the interviewer if there's no
    /// candidate. A hiring team's interview is deleted with its candidate data instead. A matched round must have
    /// ended.
    /// </summary>
    /// <returns>True if the interview existed and the user was allowed to delete it.</returns>
    public Task<bool> Delete(Guid user, Guid id, CancellationToken cancel = default) =>
        _transactions.Run(async db =>
        {
            var own = MockSeats.QueryForUser(db, user).Where(row => row.Id == id
                && (row.MatchId == null
                    || db.MockEvents.Any(
                        eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended))
                && ((row.CandidateId == user && !row.IsAssessed)
                    || (row.CandidateId == null
                        && !(row.IsAssessed && db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id)))));
            if (await own.ExecuteDeleteAsync() == 0)
            {
                return false;
            }

            await db.PublishChange(id);
            return true;
        }, cancel);

    /// <summary>Returns whether the rules allow the events, or null if the interview has changed meanwhile.</summary>
    private Task<bool?> AddIfUnchanged(
        Guid user, MockSession expected, ImmutableArray<NewMockEvent> events, CancellationToken cancel)
    {
        var now = _time.GetNow();
        var id = expected.Id;
        var starts = events.Any(next => next.Kind == MockEventKind.Started);
        var snapshot = starts ? _bank.CreateSnapshot(expected.Mock) : null;
        return _transactions.Run<bool?>(async db =>
        {
            if (!await Lock(db, user, id) || await LoadSession(db, user, id, CancellationToken.None) is not { } session)
            {
                return false;
            }

            if (session.Events.Length != expected.Events.Length)
            {
                return null;
            }

            var isAdded = await Append(db, session, events, now);
            if (isAdded && snapshot is not null)
            {
                await MockSnapshots.Save(db, db.MockSessions.Where(row => row.Id == id), session.Mock, snapshot);
            }

            return isAdded;
        }, cancel);
    }

    /// <summary>Returns the number of the latest change, or null if the user has no seat.</summary>
    private async Task<int?> FindLastChange(Guid user, Guid id, CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await MockSeats.QueryForUser(db, user).Where(row => row.Id == id).Select(row => (int?)row.LastChange)
            .SingleOrDefaultAsync(cancel);
    }

    private static async Task<MockSession?> LoadSession(InterviewDb db, Guid user, Guid id, CancellationToken cancel)
    {
        if (await MockSeats.QueryForUser(db, user).SingleOrDefaultAsync(row => row.Id == id, cancel) is not { } row)
        {
            return null;
        }

        var role = row.CandidateId == user ? MockRole.Candidate : MockRole.Interviewer;
        var events = await db.MockEvents
            .Where(eventRow => eventRow.SessionId == row.Id)
            .OrderBy(eventRow => eventRow.Number)
            .Select(eventRow => new MockEvent(eventRow.Number, eventRow.At, eventRow.By, eventRow.Kind, eventRow.Text))
            .ToListAsync(cancel);
        var isClosed = row.IsAssessed && await TeamOffboarding.QueryRevokedRooms(db).ContainsAsync(row.Id, cancel);
        var session = ToSession(row, role, events, isClosed, await CandidateInterviews.FindHost(db, row, cancel));
        return session with
        {
            Events = [.. session.Events.Where(mockEvent => MockRules.CanSee(session, mockEvent))],
            Snapshot = (await MockSnapshots.Load(db, [row], cancel)).GetValueOrDefault(id),
        };
    }

    /// <summary>Builds a session from these events, without filtering them by visibility.</summary>
    /// <param name="row">The interview.</param>
    /// <param name="role">The reader's role.</param>
    /// <param name="events">What happened, in order.</param>
    /// <param name="isClosed">Whether its interviewer can no longer review for the team.</param>
    /// <param name="host">The hosting team, or null for a practice interview.</param>
    internal static MockSession ToSession(
        MockSessionRow row, MockRole role, IEnumerable<MockEvent> events, bool isClosed, MockHost? host) => new(
        row.Id,
        row.Mock,
        row.Level,
        row.Minutes,
        role,
        row.InviteKey,
        row is { CandidateId: not null, InterviewerId: not null } && !(row.IsAssessed && isClosed),
        row.ScheduledFor,
        row.CreatedAt,
        row.ShareKey,
        [.. events])
        {
            Host = host,
            Match = row.MatchId,
        };

    /// <summary>Appends all events, or none if any isn't allowed.</summary>
    private static async Task<bool> Append(
        InterviewDb db, MockSession session, ImmutableArray<NewMockEvent> events, DateTimeOffset now)
    {
        var number = await GetLastChange(db, session.Id);
        var rows = new List<MockEventRow>();
        foreach (var next in events)
        {
            if (!MockRules.Allows(session, next))
            {
                return false;
            }

            number++;
            var mockEvent = new MockEvent(number, now, next.By, next.Kind, next.Text);
            session = session with { Events = session.Events.Add(mockEvent) };
            rows.Add(new MockEventRow
            {
                SessionId = session.Id,
                Number = number,
                At = now,
                By = next.By,
                Kind = next.Kind,
                Text = next.Text,
            });
        }

        db.MockEvents.AddRange(rows);
        await db.SaveChangesAsync();
        await SetLastChange(db, session.Id, number);
        return true;
    }

    private static async Task<PaperText> SaveDocument(
        InterviewDb db, Guid id, MockPaper paper, string text, DateTimeOffset now)
    {
        var saved = new PaperText(text, await GetLastChange(db, id) + 1);
        await MockDocumentStore.Save(db, id, paper, saved, now);
        await SetLastChange(db, id, saved.Number);
        return saved;
    }

    private static async Task<MockRole> GetRole(InterviewDb db, Guid user, Guid id) =>
        await db.MockSessions.AnyAsync(row => row.Id == id && row.CandidateId == user)
            ? MockRole.Candidate
            : MockRole.Interviewer;

    /// <summary>
    /// Locks the interview until the transaction ends. Returns false if the user isn't a participant.
    /// </summary>
    private static async Task<bool> Lock(InterviewDb db, Guid user, Guid id) => await MockSeats.QueryForUser(db, user)
        .Where(row => row.Id == id)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LastChange, row => row.LastChange)) == 1;

    private static Task<int> GetLastChange(InterviewDb db, Guid id) =>
        db.MockSessions.Where(row => row.Id == id).Select(row => row.LastChange).SingleAsync();

    internal static async Task SetLastChange(InterviewDb db, Guid id, int number)
    {
        await db.MockSessions.Where(row => row.Id == id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LastChange, number));
        await db.PublishChange(id);
    }

    /// <summary>Creates 22 characters that encode 128 random bits.</summary>
    internal static string CreateKey() =>
        Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
}
