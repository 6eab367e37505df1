using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

public abstract class SeparateUpdateTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task Later_candidates_are_ranked_separately_and_found_under_the_old_id()
    {
        var test = await OpenTest.Create(database);
        var (user, team) = (test.Team.Owner, test.Team.Id);
        var waiting = await test.Team.Invites(test.Id);
        await test.Take("0", "0");
        await test.Get<ViewerAccess>().SetAssessments(user, team, test.Team.Viewer, [test.Id], Cancel);
        await test.Get<TypedPassingScores>().Save(user, team, test.Id, 1, Cancel);
        await test.Edit(OpenTest.Another);

        await test.Update();
        await test.Take(waiting, "0", "1");
        await test.Take("1", "1");

        var current = (await test.FindCurrent()).Id;
        Assert.Equal(("2/2", "1/2, 0/2"), (await test.GetScores(), await test.GetScores(current)));
        Assert.Null((await test.GetOverview(current)).Scale.PassingScore);
        var results = await test.Get<CandidateResults>().ListPage(user, team, test.Id, 0, 10, Cancel);
        Assert.Equal([1, 2, 3], results!.Select(result => result.Candidate.Number));
        Assert.Equal(3, (await database.Candidates.ListPage(user, team, test.Id, 0, 10, Cancel))!.Count);
        Assert.NotNull(await database.Candidates.Find(user, team, test.Id, waiting.Candidate, Cancel));
    }

    [Fact]
    public async Task The_public_link_keeps_its_limit_through_an_update_and_its_undo()
    {
        var test = await OpenTest.Create(database);
        var link = await database.Assessments.CreatePublicLink(test.Team.Curator, test.Team.Id, test.Id, 2, Cancel);
        await Attempt.Start(database, (await Enroll()).Succeeded());
        await test.Edit(OpenTest.Another);
        var update = await test.Update();
        var second = await Enroll();
        Assert.IsType<TeamRefusal.Full>((await Enroll()).Refusal);

        (await test.Undo(update)).Succeeded();

        await test.Take(new CandidateLink(Guid.Empty, second.Succeeded()), "0");
        Assert.Equal("1/2", await test.GetScores());
        Assert.IsType<TeamRefusal.Full>((await Enroll()).Refusal);

        async Task<Result<string>> Enroll() => await test.Get<AssessmentLinks>()
            .Enroll(link.Succeeded(), await database.Visitors.Create(Cancel), "Ann", "ann@example.org", Cancel);
    }

    [Fact]
    public async Task A_new_time_limit_and_its_undo_are_emailed_to_those_who_have_not_started()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0");
        var request = new InvitationRequest([new("Ann", "ann@example.org")]) { WantsEmails = true, CanEmail = true };
        await database.Repeatable.Invite(test.Team.Curator, test.Team.Id, test.Id, request, Cancel);
        await database.Delivers();
        await test.SetSections(new SetSection("Core", 1, 40, IsShuffled: false, [test.First, test.Second]));

        var update = await test.Update();
        Assert.Equal(40, Assert.Single(await database.Delivers<InvitationChange>()).To.Facts.Minutes);
        (await test.Undo(update)).Succeeded();
        Assert.Equal(30, Assert.Single(await database.Delivers<InvitationChange>()).To.Facts.Minutes);
    }

    [Fact]
    public async Task Several_open_tests_keep_their_time_limits_until_the_sets_is_edited()
    {
        var test = await OpenTest.Create(database);
        var terms = TestTeam.Terms(database) with { Minutes = 50 };
        var longer = test with { Id = await test.Team.Assesses(test.Set, terms) };
        await longer.Take("0");
        await test.Edit(OpenTest.Fixed);

        await test.Update();
        Assert.Equal((30, 50), ((await test.FindCurrent()).Terms.Minutes, (await longer.FindCurrent()).Terms.Minutes));

        await test.SetSections(new SetSection("Core", 1, 40, IsShuffled: false, [test.First, test.Second]));
        await test.Update();
        var all = await database.Assessments.ListForSet(test.Team.Curator, test.Team.Id, test.Set, Cancel);
        Assert.Equal([40, 40, 50], all!.Select(other => other.Terms.Minutes).Order());
    }

    [Fact]
    public async Task Whoever_starts_during_an_update_gets_the_questions_of_their_ranking()
    {
        var test = await OpenTest.Create(database);
        NewCandidate[] people = [.. Enumerable.Repeat(new NewCandidate("Ann", ""), 12)];
        var links =
            (await database.Repeatable.InviteAll(test.Team.Curator, test.Team.Id, test.Id, people, Cancel)).Succeeded();
        await test.Edit(OpenTest.Another);

        var updating = Task.Run(() => test.Update(), Cancel);
        await Parallel.ForEachAsync(links, Cancel, async (link, _) => await test.Take(link));
        await updating;

        var later = (await test.GetOverview((await test.FindCurrent()).Id)).Ranking;
        foreach (var link in links)
        {
            var isLater = later.Any(candidate => candidate.Id == link.Candidate);
            Assert.Equal(isLater ? "Which one elects 2?" : "Which one elcts?", await test.GetPrompt(link.Candidate));
        }
    }
}

public sealed class SeparateUpdatesOnSqlite(SqliteWithoutBank fixture)
    : SeparateUpdateTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class SeparateUpdatesOnPostgreSql(PostgreSqlWithoutBank fixture)
    : SeparateUpdateTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
