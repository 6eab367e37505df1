using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Mocks;

public abstract class VersionTests(Database database)
{
    private const string Notes = "Links can be edited, and clicks may be counted a minute late.";

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(2);

    [Fact]
    public async Task Typing_makes_a_version_every_two_minutes_and_not_at_each_pause()
    {
        var state = await Round.Alone(database);
        await Write(state, "Li", Notes, $"{Notes} A", $"{Notes} A cahce", $"{Notes} A cache");
        database.Clock.Advance(Interval);

        await Write(state, $"{Notes} A cache, a", $"{Notes} A cache, a queue");

        Assert.Equal([$"{Notes} A cache", Notes], await Versions(state));
    }

    [Fact]
    public async Task Deleting_piece_by_piece_keeps_what_was_there_before_it_began()
    {
        var state = await Round.Alone(database);
        var all = $"{Notes} {Notes} {Notes} The end.";

        await Write(state, Notes, all, $"{Notes} {Notes}", Notes, "Links");

        Assert.Equal([all, Notes], await Versions(state));
    }

    [Fact]
    public async Task The_last_text_of_a_stage_is_a_version()
    {
        var state = await Round.Alone(database);
        await state.Clock(MockEventKind.Started);
        await Write(state, "Aliases");
        (await state.AddEvent(MockRole.Interviewer, MockEventKind.Stage, "1")).Succeeded();

        await Write(state, "Aliases: yes", "Aliases: yes!");

        Assert.Equal(["Aliases"], await Versions(state));
    }

    [Fact]
    public async Task Moving_boxes_is_no_loss_but_deleting_one_is()
    {
        var state = await Round.Alone(database);
        foreach (var drawing in new[] { Boxes(0), Boxes(2), Boxes(3), Boxes(3, y: 11), Boxes(3, y: 22), Boxes(2) })
        {
            await state.Write(MockRole.Candidate, MockDocument.Board, drawing);
        }

        Assert.Equal([Boxes(3, y: 22), Boxes(2)], await Versions(state, MockDocument.Board));
    }

    [Fact]
    public async Task The_last_20_are_kept()
    {
        var state = await Round.Alone(database);
        for (var turn = 1; turn <= 23; turn++)
        {
            database.Clock.Advance(Interval);
            await Write(state, $"{Notes} {turn}");
        }

        Assert.Equal(Enumerable.Range(3, 20).Reverse().Select(turn => $"{Notes} {turn}"), await Versions(state));
    }

    [Fact]
    public async Task Restoring_keeps_what_it_replaces_and_is_up_to_the_candidate()
    {
        var state = await Round.WithPartner(database);
        await Write(state, Notes, "Oops");
        var lost = Assert.Single(await Versions(state, MockRole.Candidate));
        Assert.Empty(await Versions(state, MockRole.Interviewer));
        Assert.IsType<MockRefusal.WrongRole>((await Restore(state, state.Interviewer, lost.Number)).Refusal);
        Assert.IsType<Refusal.NotFound>((await Restore(state, state.Candidate, lost.Number + 100)).Refusal);

        await Restore(state, state.Candidate, lost.Number);

        Assert.Equal(Notes, (await state.PapersOf(MockRole.Interviewer))[MockDocument.Notes].Text);
        Assert.Equal(["Oops", Notes], await Versions(state));
    }

    [Fact]
    public async Task Versions_are_deleted_with_their_interview()
    {
        var state = await Round.Alone(database);
        await Write(state, Notes, "");
        Assert.Equal([Notes], await Versions(state));

        await database.Mocks.Delete(state.Candidate, state.Id, Learner.Cancel);

        await using var db = database.Context();
        Assert.False(await db.MockVersions.AnyAsync(row => row.SessionId == state.Id, Learner.Cancel));
    }

    private static string Boxes(int count, int y = 10) => "{\"boxes\":[" + string.Join(',', Enumerable.Range(1, count)
        .Select(box => $$"""{"id":"b{{box}}","x":0,"y":{{y}},"w":132,"h":66,"text":"Service"}""")) + "]}";

    private static async Task Write(Round state, params string[] texts)
    {
        foreach (var text in texts)
        {
            await state.Write(MockRole.Candidate, MockDocument.Notes, text);
        }
    }

    private Task<Result<DocumentText>> Restore(Round state, Guid person, int version) =>
        database.MockDocuments.Restore(person, state.Id, MockDocument.Notes, version, Learner.Cancel);

    private async Task<IEnumerable<string>> Versions(Round state, MockDocument paper = MockDocument.Notes) =>
        (await Versions(state, MockRole.Candidate, paper)).Select(version => version.Text);

    private async Task<IEnumerable<DocumentVersion>> Versions(
        Round state, MockRole role, MockDocument paper = MockDocument.Notes) =>
        await database.MockDocuments.ListVersions(await state.SeenBy(role), paper, Learner.Cancel);
}

public sealed class VersionsOnSqlite(SqliteDatabase database) : VersionTests(database), IClassFixture<SqliteDatabase>;

public sealed class VersionsOnPostgreSql(PostgreSqlDatabase database)
    : VersionTests(database), IClassFixture<PostgreSqlDatabase>;
