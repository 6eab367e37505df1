using System.Text.Json;
using Interview.Data.Crash;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Mocks;
using Interview.Data.Upgrades;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Interviewing;

/// <summary>Upgrades candidates' mock rooms. The bank here has no mocks, so their text is unknown.</summary>
public abstract class FrozenInterviewTests(Database database) : IAsyncLifetime
{
    private const string PrivateNotes = "Ask Sam.";
    private const string ErasedNotes = "One big server will do.";

    private TestTeam _team = null!;
    private Attempt _attempt = null!;

    private static CancellationToken Cancel => Learner.Cancel;

    public async ValueTask InitializeAsync()
    {
        _team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{_team.Id:n}/a"));
        var assessment = await _team.Assesses(await _team.Publishes(new FixedPart(question.Id)));
        _attempt = await Attempt.Start(database, (await _team.Invites(assessment)).Key);
        await _attempt.Submits();
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_room_whose_mock_is_unknown_is_converted_once_and_keeps_its_events()
    {
        var room = await StoreRoom(isHosted: true, openerGrades: "damaged");

        await Upgrade();
        await Upgrade();

        var interview = Assert.Single(await List(_team.Viewer));
        var lines = interview.Result.Report.Sections.SelectMany(section => section.Lines).ToList();
        Assert.Equal((room.Id, "Asked about scale."), (interview.Id, interview.Result.Notes));
        Assert.Contains(new FrozenLine("Candidate, said", "I'd shard it."), lines);
        Assert.Contains(new FrozenLine("Interviewer, marked", "0.0 met"), lines);
        Assert.Contains(new FrozenLine("Asked about their own answers", "damaged"), lines);
        Assert.Null(await database.Mocks.Find(room.Candidate, room.Id, Cancel));
    }

    [Fact]
    public async Task The_upgrade_gives_the_team_nothing_to_score_decide_or_send()
    {
        await StoreRoom(isHosted: true);
        var before = await CountWork();

        await Upgrade();

        Assert.Equal(before, await CountWork());
        var scorecards = database.Services.GetRequiredService<Scorecards>();
        Assert.Empty((await scorecards.ListPage(_team.Reviewer, _team.Id, Guid.Empty, size: 10, Cancel))!);
    }

    [Fact]
    public async Task Private_notes_are_hidden_from_others_and_from_an_interviewer_who_left_the_team()
    {
        await StoreRoom(isHosted: true);
        await Upgrade();
        Assert.Equal(PrivateNotes, Assert.Single(await List(_team.Reviewer)).Result.PrivateNotes);
        Assert.Single(await ExportPrivateNotes());

        await database.TeamStore.Remove(_team.Owner, _team.Id, _team.Reviewer, Cancel);

        Assert.Empty(Assert.Single(await List(_team.Owner)).Result.PrivateNotes);
        Assert.Empty(await ExportPrivateNotes());
    }

    [Fact]
    public async Task Deleting_the_interviewers_account_deletes_only_their_private_notes()
    {
        var room = await StoreRoom(isHosted: true);
        await Upgrade();

        await database.Data.Delete(_team.Reviewer, Cancel);

        Assert.DoesNotContain(PrivateNotes, await FindStoredReport(room), StringComparison.Ordinal);
        Assert.Equal("Asked about scale.", Assert.Single(await List(_team.Viewer)).Result.Notes);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Earlier_versions_of_the_notes_stay_in_their_authors_download_only(bool isHosted)
    {
        var room = await StoreRoom(isHosted);
        var before = await ExportVersions(room.Candidate);
        Assert.Contains(ErasedNotes, before, StringComparison.Ordinal);

        await Upgrade();

        Assert.Equal(before, await ExportVersions(room.Candidate));
        Assert.Equal("[]", await ExportVersions(_team.Reviewer));
        var shown = Assert.Single(await List(_team.Reviewer)).Result.Serialize();
        Assert.DoesNotContain(ErasedNotes, shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Earlier_versions_of_the_notes_follow_their_author_into_an_account_and_are_deleted_with_it()
    {
        var room = await StoreRoom(isHosted: true);
        await Upgrade();
        var account = await TestTeam.Account(database);

        await database.SignIns.Begin(account, room.Candidate, replaced: null, "Firefox", Cancel);
        Assert.Contains(ErasedNotes, await ExportVersions(account), StringComparison.Ordinal);

        await database.Data.Delete(account, Cancel);
        var stored = await FindStoredReport(room);
        Assert.DoesNotContain(ErasedNotes, stored, StringComparison.Ordinal);
        Assert.DoesNotContain($"{account}", stored, StringComparison.Ordinal);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Deleting_the_candidate_deletes_the_interview_but_not_their_own_practice(bool isHosted)
    {
        var room = await StoreRoom(isHosted);
        await Upgrade();
        Assert.NotNull(await FindStoredReport(room));

        await database.CandidateData.Delete(_team.Curator, _team.Id, _attempt.Candidate, Cancel);

        Assert.Null(await FindStoredReport(room));
        Assert.Equal(isHosted, await database.Mocks.Find(room.Candidate, room.Id, Cancel) is null);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_team_keeps_a_hosted_room_but_not_the_practice_of_a_learner_who_leaves(bool isHosted)
    {
        var room = await StoreRoom(isHosted);
        await Upgrade();

        await database.Data.Delete(room.Candidate, Cancel);

        Assert.Equal(isHosted, await FindStoredReport(room) is not null);
    }

    [Fact]
    public async Task Deleting_an_attached_mock_deletes_the_teams_copy()
    {
        var room = await StoreRoom(isHosted: false);
        await Upgrade();

        await database.Mocks.Delete(room.Candidate, room.Id, Cancel);

        Assert.Empty(await List(_team.Viewer));
    }

    [Fact]
    public async Task An_attached_mock_stays_closed_to_a_removed_member()
    {
        var room = await StoreRoom(isHosted: false);
        await database.TeamStore.Remove(_team.Owner, _team.Id, _team.Reviewer, Cancel);

        await Upgrade();

        Assert.Null(await database.Mocks.Find(_team.Reviewer, room.Id, Cancel));
        Assert.NotNull(await database.Mocks.Find(room.Candidate, room.Id, Cancel));
    }

    [Fact]
    public async Task A_room_whose_candidate_was_deleted_before_the_upgrade_is_deleted()
    {
        var room = await StoreRoom(isHosted: true);
        await database.CandidateData.Delete(_team.Curator, _team.Id, _attempt.Candidate, Cancel);

        await Upgrade();

        Assert.Null(await database.Mocks.Find(room.Candidate, room.Id, Cancel));
    }

    private Task Upgrade() => database.RunUpgradeStep<Step12CandidateRooms>();

    private async Task<IReadOnlyList<FrozenInterview>> List(Guid member) =>
        (await database.FrozenInterviews.ListForCandidate(member, _team.Id, _attempt.Candidate, Cancel))!;

    private ValueTask<List<object>> ExportPrivateNotes() =>
        database.Data.Export(_team.Reviewer)["private notes as interviewer"].ToListAsync(Cancel);

    private async Task<string> ExportVersions(Guid learner) => JsonSerializer.Serialize(
        await database.Data.Export(learner)["earlier notes of mock interviews"].ToListAsync(Cancel));

    private async Task<string?> FindStoredReport(Round room)
    {
        await using var db = database.Context();
        return await db.LiveInterviews.Where(row => row.Id == room.Id)
            .Select(row => row.FrozenReport)
            .SingleOrDefaultAsync(Cancel);
    }

    private async Task<int[]> CountWork()
    {
        await using var db = database.Context();
        return
        [
            await db.PanelMembers.CountAsync(Cancel), await db.InterviewDecisions.CountAsync(Cancel),
            await db.Decisions.CountAsync(Cancel), await db.Emails.CountAsync(Cancel),
            await db.Deliveries.CountAsync(Cancel), await db.Notices.CountAsync(Cancel),
        ];
    }

    /// <summary>Stores a finished room between the reviewer and the candidate, as earlier releases did.</summary>
    private async Task<Round> StoreRoom(bool isHosted, string? openerGrades = null)
    {
        var room = await Round.Between(database, await database.Visitors.Create(Cancel), _team.Reviewer);
        await room.Clock(MockEventKind.Started);
        await room.AddEvent(MockRole.Candidate, MockEventKind.Said, "I'd shard it.");
        await room.AddEvent(MockRole.Interviewer, MockEventKind.Marked, "0.0 met");
        await room.Write(MockRole.Interviewer, MockDocument.Private, PrivateNotes);
        await room.Write(MockRole.Candidate, MockDocument.Notes, ErasedNotes);
        await room.Write(MockRole.Candidate, MockDocument.Notes, "Shards.");
        await room.Clock(MockEventKind.Ended);
        await using var db = database.Context();
        await db.MockSessions.Where(row => row.Id == room.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsAssessed, isHosted), Cancel);
        db.CandidateInterviews.Add(new CandidateInterviewRow
        {
            CandidateId = _attempt.Candidate,
            SessionId = room.Id,
            InterviewerId = _team.Reviewer,
            Notes = "Asked about scale.",
            OpenerMarks = openerGrades,
        });
        await db.SaveChangesAsync(Cancel);
        return room;
    }
}

public sealed class FrozenInterviewsOnSqlite(SqliteDatabase database)
    : FrozenInterviewTests(database), IClassFixture<SqliteDatabase>;

public sealed class FrozenInterviewsOnPostgreSql(PostgreSqlDatabase database)
    : FrozenInterviewTests(database), IClassFixture<PostgreSqlDatabase>;
