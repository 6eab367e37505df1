using System.Text.Json;
using Interview.Data.Crash;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Webhooks;

public abstract class WebhookTests(Database database)
{
    private const string Address = "https://hooks.example.org/interview";

    [Fact]
    public async Task A_candidate_who_submits_is_told_once_with_ids_only()
    {
        var (team, assessment) = await Assessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Submits();
        await attempt.Submits();
        await database.TimedEvents.PublishDue(Learner.Cancel);

        var delivery = Assert.Single(await Deliveries(team));
        Assert.Equal(("candidate.finished", Address), (delivery.Event, delivery.Address));
        var due = (await database.Deliveries.Take(100, Learner.Cancel)).Single(other => other.Id == delivery.Id);
        using var body = JsonDocument.Parse(due.Body);
        Assert.Equal("candidate.finished", body.RootElement.GetProperty("type").GetString());
        var data = body.RootElement.GetProperty("data");
        Assert.Equal(
            (assessment, attempt.Candidate),
            (data.GetProperty("assessmentId").GetGuid(), data.GetProperty("candidateId").GetGuid()));
    }

    [Fact]
    public async Task What_the_clock_ends_is_told_once_and_again_after_it_was_opened_again()
    {
        var (team, assessment) = await Assessment();
        await Attempt.Start(database, (await team.Invites(assessment)).Key);
        database.Clock.Advance(TimeSpan.FromMinutes(30));
        await database.TimedEvents.PublishDue(Learner.Cancel);
        Assert.Empty(await Events()); // the last words may still be on their way
        database.Clock.Advance(TypedAnswers.Grace);
        await database.TimedEvents.PublishDue(Learner.Cancel);
        Assert.Equal(["candidate.finished"], await Events());

        database.Clock.Advance(TimeSpan.FromDays(7));
        await database.TimedEvents.PublishDue(Learner.Cancel);
        await database.TimedEvents.PublishDue(Learner.Cancel);
        Assert.Equal(["assessment.closed", "candidate.finished"], await Events());

        (await database.Assessments.UpdateTerms(
            team.Curator, team.Id, assessment, TestTeam.Terms(database), Learner.Cancel)).Succeeded();
        database.Clock.Advance(TimeSpan.FromDays(7));
        await database.TimedEvents.PublishDue(Learner.Cancel);
        Assert.Equal(["assessment.closed", "assessment.closed", "candidate.finished"], await Events());

        async Task<IEnumerable<string>> Events() => (await Deliveries(team)).Select(delivery => delivery.Event);
    }

    [Fact]
    public async Task A_delivery_that_fails_is_due_later_and_later_until_it_is_given_up()
    {
        var (team, assessment) = await Assessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Submits();
        var id = (await Deliveries(team))[0].Id;
        var waits = new List<TimeSpan>();

        while ((await Deliveries(team))[0] is { DueAt: { } due })
        {
            database.Clock.Advance(due - database.Clock.Now);
            Assert.Contains(await database.Deliveries.Take(100, Learner.Cancel), delivery => delivery.Id == id);
            Assert.DoesNotContain(await database.Deliveries.Take(100, Learner.Cancel), delivery => delivery.Id == id);
            await database.Deliveries.RecordOutcome(
                id, new DeliveryOutcome(HasArrived: false, "Answered 500"), Learner.Cancel);
            waits.Add(((await Deliveries(team))[0].DueAt ?? database.Clock.Now) - database.Clock.Now);
        }

        Assert.Equal(9, waits.Count);
        Assert.Equal(waits[..^1].Order(), waits[..^1]);
        Assert.Equal((TimeSpan.FromSeconds(5), TimeSpan.Zero), (waits[0], waits[^1]));

        (await database.Webhooks.SendAgain(team.Owner, team.Id, id, Learner.Cancel)).Succeeded();
        Assert.Contains(await database.Deliveries.Take(100, Learner.Cancel), delivery => delivery.Id == id);
        await database.Deliveries.RecordOutcome(
            id, new DeliveryOutcome(HasArrived: true, "Answered 204"), Learner.Cancel);
        var arrived = (await Deliveries(team))[0];
        Assert.Equal((null, database.Clock.Now), (arrived.DueAt, arrived.DeliveredAt));
    }

    [Theory]
    [InlineData(false, 1, 5)]
    [InlineData(false, 120, 120)]
    [InlineData(false, int.MaxValue, 48 * 3600)]
    [InlineData(true, 0, null)]
    public async Task A_receiver_can_ask_for_a_longer_pause_or_for_no_further_try(
        bool isGone, int askedSeconds, int? pauseSeconds)
    {
        var (team, assessment) = await Assessment();
        await (await Attempt.Start(database, (await team.Invites(assessment)).Key)).Submits();
        var outcome = new DeliveryOutcome(HasArrived: false, "Refused")
        {
            IsGone = isGone,
            RetryAfter = TimeSpan.FromSeconds(askedSeconds),
        };

        await database.Deliveries.RecordOutcome((await Deliveries(team))[0].Id, outcome, Learner.Cancel);

        Assert.Equal(pauseSeconds, (int?)((await Deliveries(team))[0].DueAt - database.Clock.Now)?.TotalSeconds);
    }

    [Fact]
    public async Task A_decision_has_no_message_once_its_candidate_is_deleted()
    {
        var (team, assessment) = await Assessment();
        var candidate = (await team.Invites(assessment)).Candidate;
        await database.Services.GetRequiredService<CandidateDecisions>()
            .Decide(team.Curator, team.Id, candidate, Decision.Advance, "A reason", Learner.Cancel);
        var id = Assert.Single(await Deliveries(team)).Id;
        var due = (await database.Deliveries.Take(100, Learner.Cancel)).Single(other => other.Id == id);
        Assert.NotNull(await database.Deliveries.WriteMessage(due, Learner.Cancel));

        await database.CandidateData.Delete(team.Curator, team.Id, candidate, Learner.Cancel);

        Assert.Null(await database.Deliveries.WriteMessage(due, Learner.Cancel));
    }

    private async Task<(TestTeam Team, Guid Assessment)> Assessment()
    {
        var team = await TestTeam.Create(database);
        (await database.Webhooks.Add(team.Owner, team.Id, Address, Learner.Cancel)).Succeeded();
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        return (team, await team.Assesses(await team.Publishes(new FixedPart(question))));
    }

    /// <summary>Without results and statuses, which RecordTests and InvitationStatusTests cover.</summary>
    private async Task<IReadOnlyList<Delivery>> Deliveries(TestTeam team) =>
    [
        .. (await database.Webhooks.ListDeliveries(team.Owner, team.Id, Learner.Cancel))!
            .Where(delivery => delivery.Event is not ("result.final" or "invitation.updated")),
    ];
}

public sealed class WebhooksOnSqlite(SqliteDatabase database) : WebhookTests(database), IClassFixture<SqliteDatabase>;

public sealed class WebhooksOnPostgreSql(PostgreSqlDatabase database)
    : WebhookTests(database), IClassFixture<PostgreSqlDatabase>;
