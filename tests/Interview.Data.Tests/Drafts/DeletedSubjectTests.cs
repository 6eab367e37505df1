using Interview.Data.Crash;
using Interview.Data.Drafts;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Drafts;

/// <summary>A page can stay open after what it shows was deleted. Its draft must not bring any of that back.</summary>
public abstract class DeletedSubjectTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task An_open_scorecard_does_not_write_a_deleted_candidates_notes_back()
    {
        var team = await TestTeam.Create(database);
        var request = new NewLiveInterview([team.Curator]) { Name = "Some Name" };
        await database.Services.GetRequiredService<LiveInterviews>()
            .Start(team.Curator, team.Id, await Publish(team), request, Cancel);
        var interview = (await database.Services.GetRequiredService<Scorecards>()
            .List(team.Curator, team.Id, new(), Cancel))!.Single();

        await AssertDraftEnds(
            team.Curator,
            $"/teams/{team.Id}/interviews/{interview.Id}#{interview.Candidate.Id}",
            () => database.CandidateData.Delete(team.Owner, team.Id, interview.Candidate.Id, Cancel));
    }

    [Fact]
    public async Task A_graders_unsent_comment_is_deleted_with_the_candidate_and_stays_deleted()
    {
        var team = await TestTeam.Create(database);
        var assessment = await team.Assesses(await Publish(team));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Submits();

        await AssertDraftEnds(
            team.Reviewer,
            $"/teams/{team.Id}/assessments/{assessment}/mark#{attempt.Seat.Session:n}-0",
            () => database.CandidateData.Delete(team.Owner, team.Id, attempt.Candidate, Cancel));
    }

    [Fact]
    public async Task Notes_on_a_candidates_page_stay_deleted_with_the_candidate()
    {
        var team = await TestTeam.Create(database);
        var assessment = await team.Assesses(await Publish(team));
        var candidate = (await team.Invites(assessment)).Candidate;

        await AssertDraftEnds(
            team.Reviewer,
            $"/teams/{team.Id}/assessments/{assessment}/candidates/{candidate}/report#notes",
            () => database.CandidateData.Delete(team.Owner, team.Id, candidate, Cancel));
    }

    [Fact]
    public async Task A_removed_member_keeps_no_draft_of_the_teams_invitations()
    {
        var team = await TestTeam.Create(database);

        await AssertDraftEnds(
            team.Curator,
            $"/teams/{team.Id}/start#",
            () => database.TeamStore.Remove(team.Owner, team.Id, team.Curator, Cancel));
    }

    [Fact]
    public async Task An_unsent_message_stays_deleted_with_its_mock()
    {
        var round = await Round.Alone(database);

        await AssertDraftEnds(
            round.Candidate,
            $"/mock/sessions/{round.Id}#say",
            () => database.Mocks.Delete(round.Candidate, round.Id, Cancel));
    }

    private Task<Guid> Publish(TestTeam team) =>
        team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id));

    private async Task AssertDraftEnds(Guid user, string name, Func<Task> delete)
    {
        Assert.Equal(new Draft("Hesitant", 1), await database.Drafts.Write(user, name, new("Hesitant", 0), Cancel));
        await delete();

        var written = await database.Drafts.Write(user, name, new("Hesitant at first", 1), Cancel);

        Assert.Null(written);
        Assert.Equal(Draft.None, await database.Drafts.Find(user, name, Cancel));
    }
}

public sealed class DeletedSubjectsOnSqlite(SqliteDatabase database)
    : DeletedSubjectTests(database), IClassFixture<SqliteDatabase>;

public sealed class DeletedSubjectsOnPostgreSql(PostgreSqlDatabase database)
    : DeletedSubjectTests(database), IClassFixture<PostgreSqlDatabase>;
