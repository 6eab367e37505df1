using Interview.Data.Crash;
using Interview.Data.Mocks;
using Interview.Data.Teams;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Mocks;
using Interview.Mocks.Rounds;

namespace Interview.Data.Tests.Teams.Reports;

public abstract class CandidateMockTests(Database database)
{
    private CandidateMocks Interviews => database.CandidateMocks;

    [Fact]
    public async Task Who_has_no_answer_to_mark_sees_the_interviews_of_others()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, _) = await HoldInterview(team, attempt.Candidate);
        Assert.Equal(TeamOutcome.Succeeded, await Interviews.Annotate(
            team.Reviewer, team.Id, attempt.Candidate, session, "Asked about scale.", Learner.Cancel));

        var seen = Assert.Single(await ListInterviews(team, team.Curator, attempt));

        Assert.Equal((session, false, "Asked about scale."), (seen.Session.Id, seen.IsOwn, seen.Notes));
        Assert.Equal(["0.0 met"], Marks(seen.Session));
        Assert.True(Assert.Single(await ListInterviews(team, team.Reviewer, attempt)).IsOwn);
        Assert.Single(await ListInterviews(team, team.Viewer, attempt));
    }

    [Fact]
    public async Task Candidates_neither_see_the_marks_nor_change_the_score_nor_delete_the_interview()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, guest) = await HoldInterview(team, attempt.Candidate);
        Assert.Equal(MockOutcome.WrongState, await database.Mocks.Add(
            guest, session, _ => [new(MockRole.Candidate, MockEventKind.Marked, "0.1 met")], Learner.Cancel));

        var seen = (await database.Mocks.Find(guest, session, Learner.Cancel))!;

        Assert.Empty(Marks(seen));
        Assert.Equal(("Payments", false), (seen.Host!.Team, seen.ShowsReport));
        Assert.Equal(
            new(MockOutcome.NotFound),
            await database.MockShareLinks.Share(guest, session, isShared: true, Learner.Cancel));
        Assert.Empty((await database.MockSummaries.ListGrades(guest, Learner.Cancel))[session]);
        Assert.Equal(MockOutcome.NotFound, await database.Mocks.Delete(guest, session, Learner.Cancel));
        Assert.Equal(
            new(MockOutcome.WrongState), await database.Mocks.Swap(guest, session, "payments", Learner.Cancel));
        Assert.Equal(["0.0 met"], Marks(Assert.Single(await ListInterviews(team, team.Viewer, attempt)).Session));
    }

    [Fact]
    public async Task An_interview_that_is_over_is_added_once_and_by_the_member_who_held_it()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var round = await Round.Between(database, attempt.Browser, team.Reviewer);
        await round.Clock(MockEventKind.Started);
        Assert.Equal(TeamOutcome.InvalidInterview, await Attach(team.Reviewer));
        await round.Clock(MockEventKind.Ended);

        var friends = await Round.Between(database, await database.Visitors.Create(Learner.Cancel), team.Reviewer);
        await friends.Clock(MockEventKind.Started, MockEventKind.Ended);
        Assert.Equal(TeamOutcome.InvalidInterview, await Interviews.Attach(
            team.Reviewer, team.Id, attempt.Candidate, friends.Id, Learner.Cancel));
        Assert.Equal(TeamOutcome.InvalidInterview, await Attach(team.Curator));
        Assert.Equal(TeamOutcome.Succeeded, await Attach(team.Reviewer));
        Assert.Equal(TeamOutcome.AlreadyAttached, await Attach(team.Reviewer));

        Assert.Equal(round.Id, Assert.Single(await ListInterviews(team, team.Viewer, attempt)).Session.Id);

        Task<TeamOutcome> Attach(Guid member) =>
            Interviews.Attach(member, team.Id, attempt.Candidate, round.Id, Learner.Cancel);
    }

    [Fact]
    public async Task The_teams_interviews_go_with_the_candidates_data_and_others_stay_with_their_people()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, _) = await HoldInterview(team, attempt.Candidate);
        var round = await Round.Between(database, attempt.Browser, team.Reviewer);
        await round.Clock(MockEventKind.Started, MockEventKind.Ended);
        Assert.Equal(
            TeamOutcome.Succeeded,
            await Interviews.Attach(team.Reviewer, team.Id, attempt.Candidate, round.Id, Learner.Cancel));

        Assert.Equal(
            TeamOutcome.Succeeded,
            await database.CandidateData.Delete(team.Curator, team.Id, attempt.Candidate, Learner.Cancel));

        Assert.Null(await database.Mocks.Find(team.Reviewer, session, Learner.Cancel));
        Assert.Equal(round.Id, (await round.SeenBy(MockRole.Candidate)).Id);
        Assert.Null(await Interviews.ListForCandidate(team.Viewer, team.Id, attempt.Candidate, Learner.Cancel));
    }

    [Fact]
    public async Task A_guest_who_deletes_what_they_have_here_leaves_the_teams_report_as_it_is()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, guest) = await HoldInterview(team, attempt.Candidate);

        await database.Data.Delete(guest, Learner.Cancel);

        var seen = Assert.Single(await ListInterviews(team, team.Viewer, attempt)).Session;
        Assert.Equal((session, true), (seen.Id, seen.IsEnded));
        Assert.Equal(["0.0 met"], Marks(seen));
    }

    [Fact]
    public async Task A_removed_reviewer_loses_the_interviews_that_they_held_or_added_and_the_marks_stay()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, _) = await HoldInterview(team, attempt.Candidate);
        var added = await Round.Between(database, attempt.Browser, team.Reviewer);
        await added.Clock(MockEventKind.Started, MockEventKind.Ended);
        Assert.Equal(
            TeamOutcome.Succeeded,
            await Interviews.Attach(team.Reviewer, team.Id, attempt.Candidate, added.Id, Learner.Cancel));
        var rehearsal = await Round.Between(database, attempt.Browser, team.Reviewer);

        Assert.Equal(
            TeamOutcome.Succeeded,
            await database.TeamStore.Remove(team.Owner, team.Id, team.Reviewer, Learner.Cancel));

        Assert.Equal(
            rehearsal.Id, Assert.Single(await database.MockSummaries.ListForUser(team.Reviewer, Learner.Cancel)).Id);
        Assert.Equal(MockOutcome.NotFound, await added.AddEvent(MockRole.Interviewer, MockEventKind.Marked, "0.0 met"));
        Assert.Null(await database.Mocks.Find(team.Reviewer, session, Learner.Cancel));
        Assert.Equal(
            ["0.0 met"],
            (await ListInterviews(team, team.Viewer, attempt)).SelectMany(interview => Marks(interview.Session)));
    }

    [Fact]
    public async Task No_guest_takes_the_seat_of_an_interviewer_whose_account_is_gone()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var session = (await Interviews.Create(
            team.Reviewer, team.Id, attempt.Candidate, "chat", InterviewLevel.Senior, 45, null, Learner.Cancel))!.Value;
        var key = (await database.Mocks.Find(team.Reviewer, session, Learner.Cancel))!.InviteKey!;

        await database.Data.Delete(team.Reviewer, Learner.Cancel);

        Assert.Null(await database.MockInvitations.Join(attempt.Browser, key, Learner.Cancel));
    }

    [Fact]
    public async Task An_open_room_hears_that_the_team_deletes_the_candidate()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, guest) = await HoldInterview(team, attempt.Candidate);
        await using var changes = database.Mocks.WatchChanges(guest, session, Learner.Cancel)
            .GetAsyncEnumerator(Learner.Cancel);
        Assert.True(await changes.MoveNextAsync());
        var next = changes.MoveNextAsync().AsTask();

        Assert.Equal(
            TeamOutcome.Succeeded,
            await database.CandidateData.Delete(team.Curator, team.Id, attempt.Candidate, Learner.Cancel));

        Assert.False(await next.WaitAsync(Follower.WaitTimeout, Learner.Cancel));
    }

    [Fact]
    public async Task Another_team_has_no_such_candidate()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var (session, _) = await HoldInterview(team, attempt.Candidate);
        var other = await team.Again();

        Assert.Null(await Interviews.ListForCandidate(other.Reviewer, other.Id, attempt.Candidate, Learner.Cancel));
        Assert.Null(await Interviews.Create(
            other.Reviewer, other.Id, attempt.Candidate, "chat", InterviewLevel.Senior, 45, null, Learner.Cancel));
        Assert.Equal(TeamOutcome.NotFound, await Interviews.Annotate(
            other.Reviewer, other.Id, attempt.Candidate, session, "Mine", Learner.Cancel));
        Assert.Empty(Assert.Single(await ListInterviews(team, team.Viewer, attempt)).Notes);
    }

    [Fact]
    public async Task An_export_of_five_interviews_takes_as_many_queries_as_one_of_one()
    {
        var (team, attempt) = await CreateFinishedAttempt();
        var assessment = (await database.Assessments.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!.Single().Id;
        var held = new List<Guid> { (await HoldInterview(team, attempt.Candidate)).Session };
        var forOne = await Queries();
        while (held.Count < 5)
        {
            database.Clock.Advance(TimeSpan.FromMilliseconds(1));
            held.Add((await HoldInterview(team, (await team.Invites(assessment)).Candidate)).Session);
        }

        var forFive = await Queries();

        Assert.NotEmpty(forOne);
        Assert.Equal(forOne.Count, forFive.Count);

        Task<IReadOnlyList<string>> Queries() => QueryLog.Capture<CandidateMocks>(database, async interviews =>
        {
            var read = (await interviews.ListForAssessment(team.Viewer, team.Id, assessment, Learner.Cancel))!;
            Assert.Equal(held, read.Select(interview => interview.Session.Id));
            Assert.All(read, interview => Assert.Equal(
                ("Payments", true, true, 3),
                (interview.Session.Host?.Team, interview.Session.HasPartner,
                    interview.By is not null, interview.Session.Events.Length)));
        });
    }

    private static IEnumerable<string> Marks(MockSession session) =>
        session.Events.Where(other => other.Kind == MockEventKind.Marked).Select(other => other.Text);

    private async Task<IReadOnlyList<CandidateMock>> ListInterviews(TestTeam team, Guid member, Attempt attempt) =>
        (await Interviews.ListForCandidate(member, team.Id, attempt.Candidate, Learner.Cancel))!;

    /// <summary>Creates a candidate who has submitted their answers.</summary>
    private async Task<(TestTeam Team, Attempt Attempt)> CreateFinishedAttempt()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question.Id)));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Submits();
        return (team, attempt);
    }

    /// <summary>Holds an interview between a reviewer and a guest, with one rubric point met.</summary>
    private async Task<(Guid Session, Guid Guest)> HoldInterview(TestTeam team, Guid candidate)
    {
        var session = (await Interviews.Create(
            team.Reviewer, team.Id, candidate, "chat", InterviewLevel.Senior, 45, null, Learner.Cancel))!.Value;
        var room = (await database.Mocks.Find(team.Reviewer, session, Learner.Cancel))!;
        var guest = await database.Visitors.Create(Learner.Cancel);
        Assert.Equal(session, await database.MockInvitations.Join(guest, room.InviteKey!, Learner.Cancel));
        Assert.Equal(MockOutcome.Succeeded, await database.Mocks.Add(
            team.Reviewer,
            session,
            _ =>
            [
                new(MockRole.Interviewer, MockEventKind.Started),
                new(MockRole.Interviewer, MockEventKind.Marked, "0.0 met"),
                new(MockRole.Interviewer, MockEventKind.Ended),
            ],
            Learner.Cancel));
        return (session, guest);
    }
}

public sealed class CandidateInterviewsOnSqlite(SqliteDatabase database)
    : CandidateMockTests(database), IClassFixture<SqliteDatabase>;

public sealed class CandidateInterviewsOnPostgreSql(PostgreSqlDatabase database)
    : CandidateMockTests(database), IClassFixture<PostgreSqlDatabase>;
