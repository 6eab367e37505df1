using Interview.Data.Backups;
using Interview.Data.Crash;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    [Fact]
    public async Task A_backup_without_the_deletion_log_gets_the_deletions_and_a_warning()
    {
        var round = await Round.Alone(database);
        var backup = await BackUpAs("Format5");
        await database.Mocks.Delete(round.Candidate, round.Id, Cancel);

        var result = await Restore(backup);

        Assert.Null(await database.Mocks.Find(round.Candidate, round.Id, Cancel));
        Assert.Contains("can't keep the deletion log", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task What_a_release_without_the_deletion_log_deleted_stays_deleted()
    {
        var team = await TestTeam.Create(database);
        await TeamThings.Create(team);
        var user = await TestTeam.Account(database);
        var backup = await BackUpAs("Format5");
        await RevokeEverything(team);
        await database.Data.Delete(user, Cancel);
        var expected = await DescribeAccess();
        await using (var db = database.Context())
        {
            await Downgrade.To(db, "Format5");
        }

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        Assert.Equal(expected, await DescribeAccess());
        Assert.False(await database.Visitors.Exists(user, Cancel));
    }

    [Fact]
    public async Task A_rollback_brings_back_no_mock_room_of_a_deleted_candidate()
    {
        var (team, candidate, _) = await HostRoom();
        var backup = await BackUpAs("Format8");
        await database.CandidateData.Delete(team.Owner, team.Id, candidate, Cancel);

        Assert.Equal((Rooms: 0, Versions: 0), await CountAfterRollback(backup));
    }

    [Fact]
    public async Task A_rollback_keeps_a_teams_mock_room_without_the_earlier_notes_of_a_deleted_user()
    {
        var (_, _, author) = await HostRoom();
        var backup = await BackUpAs("Format8");
        await database.Data.Delete(author, Cancel);

        Assert.Equal((Rooms: 1, Versions: 0), await CountAfterRollback(backup));
    }

    [Fact]
    public async Task The_deletion_log_names_nothing_that_a_deleted_user_worked_on()
    {
        var account = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Cancel);
        await database.Kept.SaveNote(visitor, Item, "", Cancel);
        await database.SignIns.Begin(account, visitor, replaced: null, "Firefox", Cancel);
        await database.Kept.SaveNote(account, Item, "", Cancel);

        await database.Data.Delete(account, Cancel);

        await using var db = database.Context();
        Assert.True(await db.Deletions.SingleAsync(Cancel) is { Item: null } entry && entry.Subject == account);
    }

    /// <summary>Stores a mock room that a team hosted, in which the candidate replaced their notes.</summary>
    private async Task<(TestTeam Team, Guid Candidate, Guid Author)> HostRoom()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var link = await team.Invites(await team.Assesses(await team.Publishes(new FixedPart(question.Id))));
        var room = await Round.Between(database, await database.Visitors.Create(Cancel), team.Reviewer);
        await room.Clock(MockEventKind.Started);
        await room.Write(MockRole.Candidate, MockDocument.Notes, "One big server will do.");
        await room.Write(MockRole.Candidate, MockDocument.Notes, "Shards.");
        await using var db = database.Context();
        await db.MockSessions.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsAssessed, true), Cancel);
        db.CandidateInterviews.Add(new CandidateInterviewRow
        {
            CandidateId = link.Candidate,
            SessionId = room.Id,
            InterviewerId = team.Reviewer,
        });
        await db.SaveChangesAsync(Cancel);
        return (team, link.Candidate, room.Candidate);
    }

    /// <summary>Restores a backup, and counts what the earlier release would find in it.</summary>
    private async Task<(int Rooms, int Versions)> CountAfterRollback(string backup)
    {
        var options = await Stop();
        Assert.Empty((await DatabaseBackup.Restore(options, backup, Cancel)).Warnings);
        await using var db = BackupProvider.Create(options).Open();
        return (await db.MockSessions.CountAsync(Cancel), await db.MockVersions.CountAsync(Cancel));
    }
}
