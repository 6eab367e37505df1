using Interview.Data.Crash;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring;

public abstract class PagingTests(Database database)
{
    [Fact]
    public async Task Sets_and_assessments_come_page_by_page_the_oldest_first()
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        var question = new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id);
        var (sets, assessments) = (new List<Guid>(), new List<Guid>());
        for (var number = 0; number < 3; number++)
        {
            database.Clock.Advance(TimeSpan.FromMilliseconds(1));
            sets.Add(await team.Publishes(question));
            assessments.Add(await team.Assesses(sets[^1]));
            await other.Publishes(question);
        }

        Assert.Equal(sets[..2], await Sets(default));
        Assert.Equal(sets[2..], await Sets(sets[1]));
        Assert.Empty(await Sets(sets[2]));
        Assert.Equal(assessments[..2], await Assessments(default));
        Assert.Equal(assessments[2..], await Assessments(assessments[1]));

        async Task<IEnumerable<Guid>> Sets(Guid after) =>
            (await database.Sets.ListPage(team.Viewer, team.Id, after, 2, Learner.Cancel))!.Select(
                summary => summary.Id);

        async Task<IEnumerable<Guid>> Assessments(Guid after) =>
            (await database.Assessments.ListPage(team.Viewer, team.Id, after, 2, Learner.Cancel))!.Select(
                assessment => assessment.Id);
    }

    [Fact]
    public async Task Results_come_page_by_page_and_skip_whoever_has_not_finished()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question)));
        foreach (var answer in new[] { "0.25", "", "0.5", "0.75" })
        {
            var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
            if (answer.Length > 0)
            {
                await attempt.Answers(0, answer);
                await attempt.Submits();
            }
        }

        Assert.Equal([(1, 0.25), (3, 0.5)], await Results(after: 0));
        Assert.Equal([(4, 0.75)], await Results(after: 3));
        var candidates = (await database.Candidates.ListPage(
            team.Curator, team.Id, assessment, after: 1, size: 2, Learner.Cancel))!;
        Assert.Equal([2, 3], candidates.Select(candidate => candidate.Number));

        async Task<IEnumerable<(int, double)>> Results(int after) =>
            (await database.Services.GetRequiredService<CandidateResults>().ListPage(
                team.Viewer, team.Id, assessment, after, size: 2, Learner.Cancel))!
                .Select(result => (result.Candidate.Number, result.Candidate.Points));
    }

    [Fact]
    public async Task A_page_of_candidates_tells_of_missing_emails_on_other_pages()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question)));
        var people = Enumerable.Range(1, 62).Select(number => new NewCandidate("Some Name", $"p{number}@example.org"));
        await Invite(new([.. people.Take(50)]) { WantsEmails = false });
        await Invite(new([.. people.Skip(50)]) { WantsEmails = true });

        var (first, last, found) = (await List("", 1), await List("", int.MaxValue), await List("P6", 1));

        Assert.Equal(Enumerable.Range(1, 50), first.Rows.Select(row => row.Invitations[0].Number));
        Assert.Equal(12, first.Undelivered.Count);
        Assert.Equal((2, 51, 12), (last.Page, last.Rows[0].Invitations[0].Number, last.Rows.Count));
        Assert.Equal([6, 60, 61, 62], found.Rows.Select(row => row.Invitations[0].Number));
        Assert.Equal((62, 4), (first.Total, found.Total));

        Task Invite(InvitationRequest request) =>
            database.Repeatable.Invite(team.Curator, team.Id, assessment, request, Learner.Cancel);

        Task<CandidateList> List(string search, int page) =>
            team.ListCandidates(team.Curator, new() { Test = assessment, Search = search, Page = page });
    }
}

public sealed class PagingOnSqlite(SqliteDatabase database) : PagingTests(database), IClassFixture<SqliteDatabase>;

public sealed class PagingOnPostgreSql(PostgreSqlDatabase database)
    : PagingTests(database), IClassFixture<PostgreSqlDatabase>;
