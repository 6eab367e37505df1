using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Assessing;

public abstract class AssessmentTests(Database database)
{
    private AssessmentSeats Seats => database.Seats;

    [Fact]
    public async Task The_clock_of_the_server_ends_an_attempt_after_the_limit_and_the_extra_time()
    {
        var (team, assessment) = await Assessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment, extraMinutes: 15)).Key);

        database.Clock.Advance(TimeSpan.FromMinutes(44));
        (await attempt.Answers(0, "1")).Succeeded();
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(new SessionRefusal.Closed(), await attempt.Answers(1, "1"));
        Assert.Null(await Seats.Find(attempt.Browser, attempt.Candidate, Learner.Cancel));
        var candidate = Assert.Single((await database.Candidates.ListForAssessment(
            team.Curator, team.Id, assessment, Learner.Cancel))!);
        Assert.Equal(database.Clock.Now, candidate.EndedAt);
    }

    [Fact]
    public async Task Fifty_starts_at_the_same_moment_make_one_attempt()
    {
        var (team, assessment) = await Assessment();
        var key = (await team.Invites(assessment)).Key;
        var browser = await database.Visitors.Create(Learner.Cancel);

        var started = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ =>
            Task.Run(() => Seats.Start(key, browser, Learner.Cancel), Learner.Cancel)));

        Assert.Single(started.Distinct()).Succeeded();
        await using var db = database.Context();
        var quiz = GradedAttempts.GetQuizSlug(assessment);
        Assert.Equal(1, await db.Sessions.CountAsync(session => session.Quiz == quiz, Learner.Cancel));
    }

    [Fact]
    public async Task An_attempt_moves_to_another_device_with_its_answers_and_leaves_the_first_one()
    {
        var (team, assessment) = await Assessment();
        var key = (await team.Invites(assessment)).Key;
        var first = await Attempt.Start(database, key);
        await first.Answers(0, "1");
        var phone = await database.Visitors.Create(Learner.Cancel);

        Assert.Equal(AttemptState.Elsewhere, (await database.Links.Open(key, phone, Learner.Cancel))!.State);
        Assert.IsType<TeamRefusal.AlreadyStarted>((await Seats.Start(key, phone, Learner.Cancel)).Refusal);
        Assert.Equal(first.Candidate, await Seats.Continue(key, phone, Learner.Cancel));

        Assert.Equal(new Refusal.NotFound(), await first.Answers(1, "1"));
        Assert.Null(await Seats.Find(first.Browser, first.Candidate, Learner.Cancel));
        var seat = (await Seats.Find(phone, first.Candidate, Learner.Cancel))!;
        var session = (await database.Sessions.Find(seat.Learner, seat.Session, Learner.Cancel))!;
        Assert.Equal([true, false], session.Items.Select(item => item.Answer is not null));
        (await (first with { Seat = seat }).Answers(1, "1")).Succeeded();
        await database.Sessions.Finish(seat.Learner, seat.Session, Learner.Cancel);
        var report = await database.TeamReports.GetReport(team.Owner, team.Id, first.Candidate, Learner.Cancel);
        Assert.Equal([EvidenceKind.MovedDevice], report!.Evidence.Select(evidence => evidence.Kind));
    }

    [Fact]
    public async Task A_link_starts_nothing_when_it_is_withdrawn_renewed_or_outside_the_window()
    {
        var (team, assessment) = await Assessment();
        var browser = await database.Visitors.Create(Learner.Cancel);
        var (withdrawn, renewed, late) =
            (await team.Invites(assessment), await team.Invites(assessment), await team.Invites(assessment));

        await database.Candidates.Withdraw(team.Curator, team.Id, withdrawn.Candidate, Learner.Cancel);
        var key = await database.Candidates.Renew(team.Curator, team.Id, renewed.Candidate, Learner.Cancel);

        var counted = await database.Assessments.Find(team.Viewer, team.Id, assessment, Learner.Cancel);
        Assert.Equal(2, counted!.Candidates);
        Assert.Null(await database.Links.Open(withdrawn.Key, browser, Learner.Cancel));
        Assert.IsType<Refusal.NotFound>((await Seats.Start(withdrawn.Key, browser, Learner.Cancel)).Refusal);
        Assert.IsType<Refusal.NotFound>((await Seats.Start(renewed.Key, browser, Learner.Cancel)).Refusal);
        Assert.Equal(renewed.Candidate, await Seats.Start(key.Succeeded(), browser, Learner.Cancel));
        database.Clock.Advance(TimeSpan.FromDays(7));
        Assert.Equal(AttemptState.Shut, (await database.Links.Open(late.Key, browser, Learner.Cancel))!.State);
        Assert.IsType<TeamRefusal.NotOpen>((await Seats.Start(late.Key, browser, Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task A_public_link_brings_so_many_candidates_and_each_browser_once()
    {
        var (team, assessment) = await Assessment();
        var open = (await database.Assessments.CreatePublicLink(
            team.Curator, team.Id, assessment, 2, Learner.Cancel)).Succeeded();
        var browsers = new List<Guid>();
        for (var person = 0; person < 3; person++)
        {
            browsers.Add(await database.Visitors.Create(Learner.Cancel));
        }

        (await Enroll(browsers[0])).Succeeded();
        var again = await Enroll(browsers[0]);
        (await Enroll(browsers[1])).Succeeded();
        Assert.IsType<TeamRefusal.Full>((await Enroll(browsers[2])).Refusal);

        (await Seats.Start(again.Succeeded(), browsers[0], Learner.Cancel)).Succeeded();
        var shown = await database.Assessments.Find(team.Viewer, team.Id, assessment, Learner.Cancel);
        Assert.Equal((2, 1), (shown!.Candidates, shown.Started));
        await database.Assessments.RevokePublicLink(team.Curator, team.Id, assessment, Learner.Cancel);
        Assert.Null(await database.Links.Open(open, browsers[2], Learner.Cancel));

        Task<Result<string>> Enroll(Guid browser) =>
            database.Links.Enroll(open, browser, "A name", "a@example.org", Learner.Cancel);
    }

    [Fact]
    public async Task Only_what_the_terms_tell_is_recorded()
    {
        var (team, assessment) = await Assessment(TestTeam.Terms(database) with { RecordsPastes = true });
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);

        Assert.IsType<TeamRefusal.InvalidChoice>((await Note(attempt.Browser, EvidenceKind.LeftPage)).Refusal);
        Assert.IsType<TeamRefusal.InvalidChoice>((await Note(attempt.Browser, EvidenceKind.MovedDevice)).Refusal);
        Assert.IsType<Refusal.NotFound>((await Note(team.Owner, EvidenceKind.Pasted)).Refusal);
        (await Note(attempt.Browser, EvidenceKind.Pasted)).Succeeded();
        Assert.IsType<TeamRefusal.RulesLocked>((await database.Assessments.UpdateTerms(
            team.Curator, team.Id, assessment, TestTeam.Terms(database), Learner.Cancel)).Refusal);

        Task<Result<Done>> Note(Guid browser, EvidenceKind kind) =>
            Seats.RecordEvidence(browser, attempt.Candidate, kind, 120, Learner.Cancel);
    }

    [Theory]
    [InlineData(CandidateView.Nothing, null, 0)]
    [InlineData(CandidateView.Score, 1.5, 0)]
    [InlineData(CandidateView.Answers, 1.5, 2)]
    public async Task Candidates_see_what_the_terms_say_and_answers_only_when_nobody_can_start_any_more(
        CandidateView shows, double? points, int answers)
    {
        var (team, assessment) = await Assessment(TestTeam.Terms(database) with { Shows = shows });
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "1");
        await attempt.Answers(1, "0.5");
        Assert.Null(await database.Results.Find(attempt.Browser, attempt.Candidate, Learner.Cancel));
        await attempt.Submits();

        var early = await database.Results.Find(attempt.Browser, attempt.Candidate, Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromDays(7));
        var late = await database.Results.Find(attempt.Browser, attempt.Candidate, Learner.Cancel);

        Assert.Equal((points, 0), (early!.Points, early.Items.Length));
        Assert.Equal((points, answers), (late!.Points, late.Items.Length));
    }

    [Fact]
    public async Task A_question_is_shown_after_the_last_attempt_of_the_last_assessment_that_asks_it()
    {
        var (team, first) = await Assessment(TestTeam.Terms(database) with { Shows = CandidateView.Answers });
        var attempt = await Attempt.Start(database, (await team.Invites(first)).Key);
        await attempt.Submits();
        var second = await team.Assesses(
            await team.Publishes(new FixedPart($"{team.Id:n}/a")),
            TestTeam.Terms(database) with { ClosesAt = database.Clock.Now.AddDays(8) });

        database.Clock.Advance(TimeSpan.FromDays(8) - TimeSpan.FromMinutes(1));
        Assert.Equal(("b", 1), await Shown());
        var last = await Attempt.Start(database, (await team.Invites(second)).Key);
        database.Clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(("b", 1), await Shown());
        await last.Submits();
        Assert.Equal(("ab", 0), await Shown());

        async Task<(string Questions, int Withheld)> Shown()
        {
            var result = (await database.Results.Find(attempt.Browser, attempt.Candidate, Learner.Cancel))!;
            return (string.Concat(result.Items.Select(item => item.Question.Id[^1])), result.Withheld);
        }
    }

    [Fact]
    public async Task The_learners_own_pages_never_find_the_attempt()
    {
        var (team, assessment) = await Assessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);

        Assert.Null(await database.Sessions.Find(attempt.Browser, attempt.Seat.Session, Learner.Cancel));
        Assert.Empty(await database.Sessions.ListRunning(attempt.Browser, Learner.Cancel));
    }

    [Fact]
    public async Task Who_deletes_their_data_takes_the_name_and_leaves_the_answers()
    {
        var (team, assessment) = await Assessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "1");
        await attempt.Submits();

        await database.Data.Delete(attempt.Browser, Learner.Cancel);

        var report = await database.TeamReports.GetReport(team.Owner, team.Id, attempt.Candidate, Learner.Cancel);
        Assert.Null(report!.Candidate.Name);
        Assert.Equal(1, report.Candidate.Points);
    }

    private async Task<(TestTeam Team, Guid Assessment)> Assessment(AssessmentTerms? terms = null)
    {
        var team = await TestTeam.Create(database);
        var questions = "ab".Select(name => database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/{name}")).Id);
        var set = await team.Publishes([.. questions.Select(id => new FixedPart(id))]);
        return (team, await team.Assesses(set, terms));
    }
}

public sealed class AssessmentsOnSqlite(SqliteDatabase database)
    : AssessmentTests(database), IClassFixture<SqliteDatabase>;

public sealed class AssessmentsOnPostgreSql(PostgreSqlDatabase database)
    : AssessmentTests(database), IClassFixture<PostgreSqlDatabase>;
