using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Webhooks;

/// <summary>The tracked candidate has 3 of 4 points. The margin of error starts at 0.97 points.</summary>
public abstract class TrackedGroupTests(Database database) : IAsyncLifetime
{
    private static readonly string[] ThreeOfFour = ["0", "0", "0", "1"];

    private ScriptedRound _round = null!;

    private TestTeam Team => _round.Team;

    public async ValueTask InitializeAsync()
    {
        var team = await TestTeam.Create(database);
        var parts = new List<(SetPart, double)>();
        while (parts.Count < ThreeOfFour.Length)
        {
            parts.Add((new FixedPart((await ScriptedRound.Choice(team)).Id), 1));
        }

        _round = await ScriptedRound.Create(team, parts);
        await _round.AddAttempt(ThreeOfFour);
        await database.Webhooks.Add(team.Owner, team.Id, "https://hooks.example.org/", _round.Later);
        await _round.Service<TrackerConnections>()
            .Connect(team.Owner, team.Id, Tracker.Greenhouse, "https://site.example.org/", secret: null, _round.Later);
        var application = new Application(Tracker.Greenhouse, "ats-1", "name@example.org", "https://ats.example.org/1");
        await _round.Service<TrackedCandidates>().Link(team.Owner, team.Id, _round.Id, application, _round.Later);
        await TakeEvents();
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_tracker_hears_of_each_passing_score_that_changes_the_group()
    {
        Assert.Equal(["tracker"], await SetPassingScore(1));
        Assert.Empty(await SetPassingScore(1.5));
        Assert.Equal(["tracker"], await SetPassingScore(4));
        Assert.Equal(["tracker"], await SetPassingScore(null));
    }

    [Fact]
    public async Task A_tracker_hears_of_an_estimated_passing_score()
    {
        await _round.Estimates(Team.Owner, 2, 2, 2, 2);
        await _round.Estimates(Team.Curator, 2, 2, 2, 2);
        await _round.Estimates(Team.Reviewer, 2, 2, 2, 2);

        Assert.Equal(["tracker"], await TakeEvents());
    }

    [Fact]
    public async Task A_tracker_hears_when_later_results_change_the_group()
    {
        await SetPassingScore(2.5);
        Assert.Equal(ScoreGroup.Close, await GetGroup());

        // Everyone else gets all questions right or all wrong, which narrows the margin.
        for (var person = 0; person < 20; person++)
        {
            await _round.AddAttempt(Enumerable.Repeat($"{person % 2}", 4));
        }

        Assert.Equal(ScoreGroup.Above, await GetGroup());
        Assert.Single(await TakeEvents(), receiver => receiver == "tracker");
    }

    [Fact]
    public async Task After_an_upgrade_a_tracker_gets_an_undecided_candidates_group_once()
    {
        await SetPassingScore(1);
        await using var db = database.Context();
        await db.Candidates.Where(row => row.AssessmentId == _round.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.NotifiedGroup, (ScoreGroup?)null), _round.Later);

        await database.RunUpgradeStep<Step07TrackerGroups>();
        Assert.Equal(["tracker"], await TakeEvents());
        await database.RunUpgradeStep<Step07TrackerGroups>();
        Assert.Empty(await TakeEvents());
    }

    private async Task<ScoreGroup?> GetGroup() =>
        (await _round.Overview()).Ranking.Single(candidate => candidate.Id == _round.Attempts[0].Candidate).Group;

    private async Task<List<string>> SetPassingScore(double? points)
    {
        (await _round.Service<TypedPassingScores>().Save(
            Team.Curator, Team.Id, _round.Id, points, _round.Later)).Succeeded();
        return await TakeEvents();
    }

    /// <summary>Publishes what's due, and returns who gets each event since the last call.</summary>
    private async Task<List<string>> TakeEvents()
    {
        await database.TimedEvents.PublishDue(_round.Later);
        await using var db = database.Context();
        var webhooks = db.Webhooks.Where(row => row.TeamId == Team.Id);
        var deliveries = db.Deliveries.Where(row => webhooks.Any(webhook => webhook.Id == row.WebhookId));
        var receivers = await deliveries
            .Join(webhooks, row => row.WebhookId, webhook => webhook.Id, (_, webhook) => webhook.Tracker)
            .ToListAsync(_round.Later);
        await deliveries.ExecuteDeleteAsync(_round.Later);
        return receivers.ConvertAll(tracker => tracker is null ? "webhook" : "tracker");
    }
}

public sealed class TrackedGroupsOnSqlite(SqliteWithoutBank fixture)
    : TrackedGroupTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class TrackedGroupsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : TrackedGroupTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
