using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Partners;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Partners;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Writing;

/// <summary>Slow work happens before the transaction, which then checks that its inputs are unchanged.</summary>
public abstract class ShortTransactionTests(Database database)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Waiting_in_line_loads_no_partners_in_a_transaction()
    {
        await using var club = await Club.Open(database);
        await using var node = await InterceptedNode.Start(database);
        await club.GetService<PartnerQueue>().JoinOrRenew(await club.Member("Sol", InterviewLevel.Staff), Cancel);

        var place = await node.Get<PartnerQueue>().JoinOrRenew(await club.Member("Ana"), Cancel);

        Assert.Equal(1, place!.Others);
        Assert.Equal(0, node.MaxPartnersInTransaction);
    }

    [Fact]
    public async Task A_partner_who_is_matched_during_the_search_is_not_booked_twice()
    {
        await using var club = await Club.Open(database);
        await using var node = await InterceptedNode.Start(database);
        var ana = await club.Member("Ana");
        await club.GetService<PartnerQueue>().JoinOrRenew(ana, Cancel);
        node.BeforeTransaction.Enqueue(
            async () => await club.GetService<PartnerQueue>().JoinOrRenew(await club.Member("Ben"), Cancel));

        var place = await node.Get<PartnerQueue>().JoinOrRenew(await club.Member("Cy"), Cancel);

        Assert.Null(place!.Match);
        Assert.Single(await club.Open(ana));
    }

    [Fact]
    public async Task A_correction_is_computed_first_and_still_reopens_a_decision_made_meanwhile()
    {
        var team = await TestTeam.Create(database);
        var question = await ScriptedRound.Choice(team);
        var round = await ScriptedRound.Create(team, (new FixedPart(question.Id), 1));
        var attempt = await round.AddAttempt(["0"]);
        var request =
            new CorrectionRequest(question.ContentHash, question.ContentHash) { Key = new HashSet<int> { 1 } };
        await using var node = await InterceptedNode.Start(database);
        node.BeforeTransaction.Enqueue(async () => (await round.Service<CandidateDecisions>().Decide(
            team.Curator, team.Id, attempt.Candidate, Decision.Advance, "Correct", Cancel)).Succeeded());

        (await node.Get<Corrections>().Apply(
            team.Curator, team.Id, round.Id, request, "Wrong key", Cancel)).Succeeded();

        Assert.Equal(0, node.QuestionsParsedInTransactions);
        Assert.True((await round.Overview()).Ranking is [{ Points: 0, Decision: Decision.Open }]);
    }

    [Fact]
    public async Task Publishing_a_set_parses_questions_outside_the_transaction()
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart((await ScriptedRound.Choice(team)).Id));
        await using var node = await InterceptedNode.Start(database);

        var check = await node.Get<QuestionSets>().Publish(team.Curator, team.Id, set, Cancel);

        Assert.Equal(2, check!.Version);
        Assert.Equal(0, node.QuestionsParsedInTransactions);
    }

    [Fact]
    public async Task A_candidate_file_is_built_outside_the_transaction()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Choice(team)).Id), 1));
        var attempt = await round.AddAttempt(["0"]);
        await using var node = await InterceptedNode.Start(database);

        var file =
            await node.Get<CandidateFiles>().Export(team.Owner, team.Id, attempt.Candidate, FileCopy.Team, Cancel);

        Assert.NotNull(file);
        Assert.Equal(0, node.QuestionsParsedInTransactions);
    }

    [Theory]
    [InlineData("another tab answers", typeof(AnswerRefusal.AnsweredElsewhere))]
    [InlineData("another tab submits", typeof(SessionRefusal.Closed))]
    [InlineData("time runs out", null)]
    public async Task A_drill_is_graded_between_two_transactions(string meanwhile, Type? refusal)
    {
        var team = await TestTeam.Create(database);
        var drill = await team.Writes(
            """
            kind: fix
            scenario: lease-and-fence?pause=15
            keeps: [tokens-in-order]
            fixes: [{ set: "renewal=on", label: Renew }, { set: "fencing=on", label: Fence }]
            """,
            "Fix it.");
        var link = await team.Invites(await team.Assesses(await team.Publishes(new FixedPart(drill.Id))));
        var attempt = await Attempt.Start(database, link.Key);
        await using var node = await InterceptedNode.Start(database);
        node.BeforeTransaction.Enqueue(() => Task.CompletedTask);
        node.BeforeTransaction.Enqueue(() => meanwhile switch
        {
            "another tab answers" => attempt.Answers(0, "0"),
            "another tab submits" => attempt.Submits(),
            _ => Task.Run(() => database.Clock.Advance(TimeSpan.FromMinutes(30)), Cancel),
        });

        var submission = new Submission(attempt.Seat.Learner, attempt.Seat.Session, 0, 1, "1", Confidence: null);
        var result = await node.Get<QuizSessions>().Answer(submission, Cancel);

        Assert.Empty(node.BeforeTransaction);
        Assert.Equal(refusal, result.Refusal?.GetType());
    }
}

public sealed class ShortTransactionOnSqlite(SqliteWithoutBank fixture)
    : ShortTransactionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class ShortTransactionOnPostgreSql(PostgreSqlWithoutBank fixture)
    : ShortTransactionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
