using Interview.Data.Crash;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Assessing;

public abstract class ManyStartsTests(Database database)
{
    private const int Questions = 3;

    private static int People => Sweep.Count(500);

    [Fact]
    [Trait("Category", "Sampled")]
    public async Task Many_candidates_who_start_together_each_get_one_paper_of_their_own()
    {
        var (assessment, links) = await Invite();
        var browsers = new List<Guid>();
        foreach (var _ in links)
        {
            browsers.Add(await database.Visitors.Create(Learner.Cancel));
        }

        var started = await Task.WhenAll(links.Zip(browsers, (link, browser) =>
            Task.Run(() => database.Seats.Start(link.Key, browser, Learner.Cancel), Learner.Cancel)));

        Assert.Equal(links.Select(link => link.Candidate), started.Select(result => result.Succeeded()));
        await using var db = database.Context();
        var rows = await db.Candidates.Where(row => row.AssessmentId == assessment).ToListAsync(Learner.Cancel);
        var sessions = rows.ConvertAll(row => row.SessionId!.Value);
        Assert.Equal(browsers.Order(), rows.Select(row => row.BrowserId!.Value).Order());
        Assert.Equal(People, sessions.Distinct().Count());
        Assert.Equal(People, rows.Select(row => row.LearnerId).Distinct().Count());

        var quiz = GradedAttempts.GetQuizSlug(assessment);
        var kept = await db.Sessions.Where(row => row.Quiz == quiz).Select(row => row.Id).ToListAsync(Learner.Cancel);
        Assert.Equal(sessions.Order(), kept.Order());
        var items = await db.SessionItems
            .Where(item => db.Sessions.Any(row => row.Id == item.SessionId && row.Quiz == quiz))
            .ToListAsync(Learner.Cancel);
        Assert.All(sessions, session => Assert.Equal(
            Enumerable.Range(0, Questions),
            items.Where(item => item.SessionId == session).Select(item => item.Index).Order()));
    }

    private async Task<(Guid Assessment, IReadOnlyList<CandidateLink> Links)> Invite()
    {
        var team = await TestTeam.Create(database);
        var parts = Enumerable.Range(0, Questions)
            .Select(number => new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/{number}")).Id));
        var assessment = await team.Assesses(await team.Publishes([.. parts]));
        var people = Enumerable.Range(1, People)
            .Select(number => new NewCandidate($"Candidate {number}", $"{number}@example.org")).ToList();
        var links =
            (await database.Repeatable.InviteAll(
                team.Curator, team.Id, assessment, people, Learner.Cancel)).Succeeded();
        return (assessment, links!);
    }
}

public sealed class ManyStartsOnSqlite(SqliteDatabase database)
    : ManyStartsTests(database), IClassFixture<SqliteDatabase>;

public sealed class ManyStartsOnPostgreSql(PostgreSqlDatabase database)
    : ManyStartsTests(database), IClassFixture<PostgreSqlDatabase>;
