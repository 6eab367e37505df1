using Interview.Data.Hiring.PassingScores;
using Interview.Data.Operating;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    private const string Item = "question/a/b";

    [Fact]
    public async Task A_deleted_mock_interview_and_its_link_stay_gone_even_after_a_second_restore()
    {
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started, MockEventKind.Ended);
        var link = (await database.MockShareLinks.Share(round.Candidate, round.Id, Cancel)).Succeeded();
        var chat = $"/mock/sessions/{round.Id}#say";
        await database.Drafts.Write(round.Candidate, chat, new("Unsent", 0), Cancel);
        var backup = await BackUp();
        await database.Mocks.Delete(round.Candidate, round.Id, Cancel);
        Assert.Empty((await database.Drafts.Find(round.Candidate, chat, Cancel)).Text);

        var result = await Restore(backup);
        await Restore(backup);

        Assert.Null(await database.MockShareLinks.FindShared(Assert.IsType<string>(link), Cancel));
        Assert.Null(await database.Mocks.Find(round.Candidate, round.Id, Cancel));
        Assert.Empty((await database.Drafts.Find(round.Candidate, chat, Cancel)).Text);
        Assert.Equal([$"the deletion of mock interview {round.Id}"], result.Reapplied);
        Assert.Empty(result.Warnings);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task What_a_learner_deleted_stays_deleted_and_the_rest_comes_back()
    {
        var round = await Round.WithPartner(database);
        var user = round.Interviewer;
        await round.Write(MockRole.Interviewer, MockDocument.Private, "Hesitant");
        await database.Kept.Bookmark(user, Item, isBookmarked: true, Cancel);
        await database.Kept.SaveNote(user, Item, "Deleted", Cancel);
        await database.Kept.Bookmark(user, "guide/a", isBookmarked: true, Cancel);
        await database.Kept.SaveNote(user, "guide/a", "Kept", Cancel);
        var draft = await database.Drafts.Write(user, "form", new("Deleted", 0), Cancel);
        var deleted = await AddOwnQuestion(user, "![A ring](/pictures/own/ring.png)");
        var kept = await AddOwnQuestion(user, "Kept");
        await database.Models.Connect(user, new Uri("https://ai.example/v1"), "key");
        var backup = await BackUp();
        await database.Models.Disconnect(user);
        await round.Write(MockRole.Interviewer, MockDocument.Private, "");
        await database.Kept.SaveNote(user, Item, "", Cancel);
        await database.Kept.Bookmark(user, "guide/a", isBookmarked: false, Cancel);
        await database.Drafts.Write(user, "form", draft! with { Text = "" }, Cancel);
        await database.Own.Delete(user, [deleted.Id], Cancel);
        await AddOwnQuestion(user, "Adding a question deletes the unused pictures");

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        await using var db = database.Context();
        Assert.False(await db.MockPapers.AnyAsync(row => row.Text == "Hesitant", Cancel));
        var items = await db.SavedItems.OrderBy(row => row.Item).ToListAsync(Cancel);
        Assert.Equal([(false, "Kept"), (true, null)], items.Select(row => (row.IsBookmarked, row.Note)));
        Assert.Empty((await database.Drafts.Find(user, "form", Cancel)).Text);
        Assert.Equal([kept], await database.Own.ListForUser(user, Cancel));
        Assert.Empty(await database.OwnPictures.ListForUser(user, Cancel));
        Assert.Null(await database.Models.Find(user, Cancel));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_deletion_that_was_undone_is_not_repeated()
    {
        var round = await Round.WithPartner(database);
        var user = round.Interviewer;
        await round.Write(MockRole.Interviewer, MockDocument.Private, "Hesitant");
        await database.Kept.Bookmark(user, Item, isBookmarked: true, Cancel);
        await database.Drafts.Write(user, "form", new("Typed", 0), Cancel);
        var question = await AddOwnQuestion(user, "Kept");
        var backup = await BackUp();
        await round.Write(MockRole.Interviewer, MockDocument.Private, "");
        await round.Write(MockRole.Interviewer, MockDocument.Private, "Hesitant");
        await database.Kept.Bookmark(user, Item, isBookmarked: false, Cancel);
        await database.Kept.Bookmark(user, Item, isBookmarked: true, Cancel);
        await database.Drafts.Write(user, "form", new("", 1), Cancel);
        await database.Drafts.Write(user, "form", new("Typed", 2), Cancel);
        await database.Own.Delete(user, [question.Id], Cancel);
        await database.Own.Add(user, [question], Cancel);

        var result = await Restore(backup);

        Assert.Empty(result.Reapplied);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_deleted_note_covers_the_visitors_who_had_signed_in_before_but_no_later_one()
    {
        var account = await TestTeam.Account(database);
        var earlier = await database.Visitors.Create(Cancel);
        var later = await database.Visitors.Create(Cancel);
        await database.Kept.SaveNote(earlier, Item, "Deleted", Cancel);
        await database.Kept.SaveNote(later, Item, "Kept", Cancel);
        var backup = await BackUp();
        await database.SignIn(account, earlier);
        await database.Kept.SaveNote(account, Item, "", Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.SignIn(account, later);

        await Restore(backup);

        await using var db = database.Context();
        Assert.Equal(["Kept"], await db.SavedItems.Select(row => row.Note).ToListAsync(Cancel));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_team_that_its_members_left_stays_deleted()
    {
        var team = await TestTeam.Create(database);
        await TeamThings.Create(team);
        var backup = await BackUp();
        foreach (var member in new[] { team.Curator, team.Reviewer, team.Viewer })
        {
            await database.TeamStore.Remove(team.Owner, team.Id, member, Cancel);
        }

        await database.Data.Delete(team.Owner, Cancel);

        var result = await Restore(backup);

        await using var db = database.Context();
        Assert.False(await db.Teams.AnyAsync(Cancel) || await db.Candidates.AnyAsync(Cancel));
        Assert.Empty(result.Warnings);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Expired_candidates_idle_visitors_estimates_and_announcements_stay_deleted()
    {
        var (team, assessment, _) = await CreateAssessment();
        await team.Invites(assessment);
        var visitor = await database.Visitors.Create(Cancel);
        await Get<Estimates>().Save(team.Owner, team.Id, assessment, slot: 0, estimate: 7, Cancel);
        await Get<Announcements>().Set(new("We upgrade today.", database.Clock.Now.AddDays(1)), Cancel);
        var backup = await BackUp();
        (await Get<Estimates>().Withdraw(team.Owner, team.Id, assessment, Cancel)).Succeeded();
        await Get<Announcements>().Remove(Cancel);
        database.Clock.Advance(TimeSpan.FromDays(1000));
        await database.CandidateData.DeleteDue(Cancel);
        await database.Idle.Delete(TimeSpan.FromDays(30), Cancel);

        await Restore(backup);

        await using var db = database.Context();
        Assert.Empty(await db.Candidates.ToListAsync(Cancel));
        Assert.False(await database.Visitors.Exists(visitor, Cancel));
        Assert.Empty(await db.Estimates.ToListAsync(Cancel));
        Assert.Empty(await db.Announcements.ToListAsync(Cancel));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_database_that_was_created_after_the_backup_counts_as_missing()
    {
        await TestTeam.Account(database);
        var backup = await BackUp();
        await LoseDatabase();
        await database.Visitors.Create(Cancel);

        var result = await Restore(backup);
        var again = await Restore(backup);

        Assert.StartsWith("The old database was new", result.Warnings[0], StringComparison.Ordinal);
        Assert.Equal(6, result.Warnings.Count(line => line.StartsWith("Couldn't read", StringComparison.Ordinal)));
        Assert.Empty(again.Warnings);
    }

    /// <summary>Stops the app, removes its tables, and starts it again.</summary>
    private async Task LoseDatabase()
    {
        await DeleteDatabase(await Stop());
        await database.InitializeAsync();
    }

    private async Task<Question> AddOwnQuestion(Guid user, string text)
    {
        var id = database.Own.NewIds().First();
        var question = database.Own.Parse(id, $"{id}: {text}").Question!;
        var pictures = new Dictionary<string, ReadOnlyMemory<byte>>(StringComparer.Ordinal)
        {
            ["ring.png"] = new byte[1],
        };
        await database.Own.Add(user, [question], pictures, Cancel);
        return question;
    }

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}
