using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Hiring.Records;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Interviewing;

public abstract class InterviewDecisionTests(Database database)
{
    private Round _test = null!;
    private Attempt _attempt = null!;
    private string _key = "";

    private TestTeam Team => _test.Team;

    private CancellationToken Later => _test.Later;

    private InterviewDecisions Decisions => _test.Service<InterviewDecisions>();

    private DecisionMessages Messages => _test.Service<DecisionMessages>();

    [Fact]
    public async Task A_rejection_that_is_still_queued_is_not_sent_once_its_interview_is_canceled()
    {
        await TakeTest();
        await _test.Decides(Decision.Advance, _attempt.Candidate);
        var interview = await Hold(_attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        await database.Delivers();
        Assert.Equal(1, (await SendRejection(interview)).Succeeded());

        await _test.Service<LiveInterviewControls>().Cancel(Team.Owner, Team.Id, interview.Id, Later);

        Assert.Empty(await database.Delivers());
        Assert.Empty((await database.Links.Open(_key, null, Later))!.InterviewDecisions);
    }

    [Fact]
    public async Task An_interview_after_a_passed_test_needs_its_own_decision()
    {
        await TakeTest();
        await _test.Decides(Decision.Advance, _attempt.Candidate);

        var interview = await Hold(_attempt.Candidate);
        Assert.Equal((true, Decision.Open), (interview.IsFinished, interview.Decision));
        Assert.Equal([new(interview.Set, "Senior", 1)], await CountUndecided(Team.Owner));

        await Decide(Team.Owner, interview, Decision.Decline);
        Assert.Equal((Decision.Advance, Decision.Decline), (await ReadTest(), (await Read(interview.Id)).Decision));
        Assert.Empty(await CountUndecided(Team.Owner));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Declining_someone_for_one_role_leaves_the_other_role_alone(bool hasTest)
    {
        await TakeTest();
        var first = await Hold(hasTest ? _attempt.Candidate : null);
        await Decide(Team.Owner, first, Decision.Advance);

        var second = await Hold(first.Candidate.Id);
        await Decide(Team.Owner, second, Decision.Decline);

        Assert.Equal(Decision.Advance, (await Read(first.Id)).Decision);
        Assert.Equal(Decision.Decline, (await Read(second.Id)).Decision);
        Assert.Equal(Decision.Open, await ReadTest());
    }

    [Fact]
    public async Task Tests_and_interviews_are_decided_together_or_not_at_all()
    {
        await TakeTest();
        var finished = await Hold(_attempt.Candidate);
        var waiting = await Hold(null, Team.Reviewer);

        Assert.IsType<TeamRefusal.InterviewUnfinished>((await DecideWithTest(finished.Id, waiting.Id)).Refusal);
        await _test.Service<LiveInterviewControls>().Cancel(Team.Owner, Team.Id, waiting.Id, Later);
        Assert.IsType<TeamRefusal.InterviewCanceled>((await DecideWithTest(finished.Id, waiting.Id)).Refusal);
        Assert.IsType<Refusal.NotFound>((await DecideWithTest(finished.Id, Guid.NewGuid())).Refusal);
        Assert.Equal((Decision.Open, Decision.Open), (await ReadTest(), (await Read(finished.Id)).Decision));

        (await DecideWithTest(finished.Id)).Succeeded();
        (await DecideWithTest(finished.Id)).Succeeded();
        Assert.Equal(Decision.Advance, await ReadTest());
        Assert.Single((await Decisions.ListForInterview(Team.Viewer, Team.Id, finished.Id, Later))!);

        Task<Result<Done>> DecideWithTest(params Guid[] interviews) => _test.Service<CandidateDecisions>()
            .DecideStages(Team.Owner, Team.Id, [_attempt.Candidate], interviews, Decision.Advance, "Why", Later);
    }

    [Fact]
    public async Task An_interviewer_who_owes_a_scorecard_learns_nothing_about_an_earlier_interview()
    {
        await TakeTest();
        var earlier = await Hold(_attempt.Candidate);
        await Hold(_attempt.Candidate, Team.Owner);

        await AssertOwnerIsBlind(earlier, new TeamRefusal.ScorecardRequired());

        var entry = (await _test.Log()).First(other => other.Action == TeamAction.DecidedInterview);
        Assert.Equal((null, null), (entry.After, entry.Reason));
    }

    [Fact]
    public async Task A_blind_grader_learns_nothing_about_an_interview()
    {
        var team = await TestTeam.Create(database);
        var question = await ScriptedRound.Written(team, points: 2);
        _test = new Round(team, await team.Assesses(await team.Publishes(new FixedPart(question.Id))), question);
        (_attempt, _key) = await _test.AddAttempt("\nBy votes");
        await _test.Service<GradingTeams>().SetGrader(team.Owner, team.Id, _test.Assessment, team.Owner, true, Later);

        await AssertOwnerIsBlind(await Hold(_attempt.Candidate), new TeamRefusal.GradesRequired());
    }

    [Fact]
    public async Task A_viewer_who_only_interviews_cannot_read_the_decision()
    {
        await TakeTest();
        await _test.Service<ViewerAccess>().SetAssessments(Team.Owner, Team.Id, Team.Viewer, [], Later);
        var interview = await Hold(_attempt.Candidate, Team.Viewer);
        await Submit(Team.Viewer, interview.Id);

        await Decide(Team.Owner, interview, Decision.Decline);

        Assert.Empty((await Decisions.ListForInterview(Team.Viewer, Team.Id, interview.Id, Later))!);
    }

    [Fact]
    public async Task Sending_needs_an_address_and_happens_once()
    {
        await TakeTest();
        var interview = await Hold(null);
        await Decide(Team.Owner, interview, Decision.Decline);
        await SendRejection(interview);
        Assert.True((await ReadStatus(interview.Id)).IsWaiting);

        await _test.Service<CandidateProfiles>()
            .Merge(Team.Owner, Team.Id, _attempt.Candidate, interview.Candidate.Id, Later);

        Assert.Equal(1, await Messages.CountUntold(Team.Owner, Team.Id, Later));
        Assert.Equal(1, (await SendRejection(interview)).Succeeded());
        Assert.Equal(0, (await SendRejection(interview)).Succeeded());
        Assert.Equal(0, await Messages.CountUntold(Team.Owner, Team.Id, Later));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_advance_no_longer_waits_once_a_later_stage_is_declined(bool hasTest)
    {
        await TakeTest();
        var first = hasTest ? null : await Hold(null);
        var advanced = first?.Id ?? _attempt.Candidate;
        await (first is null ? _test.Decides(Decision.Advance, advanced) : Decide(Team.Owner, first, Decision.Advance));
        var last = await Hold(first?.Candidate.Id ?? _attempt.Candidate);
        Assert.True((await ReadStatus(advanced)).IsWaiting);

        await Decide(Team.Owner, last, Decision.Decline);

        Assert.Equal((false, true), ((await ReadStatus(advanced)).IsWaiting, (await ReadStatus(last.Id)).IsWaiting));
        Assert.Equal(0, await Copy(advanced, Decision.Advance));
    }

    [Fact]
    public async Task An_advance_no_longer_waits_once_the_test_that_follows_it_is_declined()
    {
        _test = await Round.Create(database);
        var screen = await Hold(null);
        await Decide(Team.Owner, screen, Decision.Advance);
        var test = (await _test.AddAttempt("0")).Attempt.Candidate;
        await _test.Service<CandidateProfiles>().Merge(Team.Owner, Team.Id, test, screen.Candidate.Id, Later);
        Assert.True((await ReadStatus(screen.Id)).IsWaiting);

        await _test.Decides(Decision.Decline, test);

        Assert.Equal((false, true), ((await ReadStatus(screen.Id)).CanTell, (await ReadStatus(test)).IsWaiting));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_new_decision_cancels_a_queued_email_about_its_opposite(bool isSameRound)
    {
        await TakeTest();
        var interview = await Hold(_attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        await SendRejection(interview);
        await using var db = database.Context();
        var queued = db.Emails.Where(row => row.InterviewId == interview.Id);
        await _test.Decides(Decision.Decline, _attempt.Candidate);
        Assert.True(await queued.AnyAsync(Later));

        await (isSameRound
            ? Decide(Team.Owner, interview, Decision.Advance)
            : _test.Decides(Decision.Advance, _attempt.Candidate));

        Assert.False(await queued.AnyAsync(Later));
        Assert.Null((await ReadStatus(interview.Id)).Sent);
    }

    [Fact]
    public async Task A_decision_waits_again_if_the_person_was_last_told_its_opposite()
    {
        await TakeTest();
        await _test.Decides(Decision.Advance, _attempt.Candidate);
        await Copy(_attempt.Candidate, Decision.Advance);
        var interview = await Hold(_attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        await Copy(interview.Id, Decision.Decline);
        Assert.Equal(0, await Messages.CountUntold(Team.Owner, Team.Id, Later));

        await _test.Decides(Decision.Advance, _attempt.Candidate);

        Assert.Equal(1, await Messages.CountUntold(Team.Owner, Team.Id, Later));
        Assert.Equal(1, await Copy(_attempt.Candidate, Decision.Advance));
    }

    [Fact]
    public async Task A_copied_message_is_told_without_an_email_and_is_logged_as_copied()
    {
        await TakeTest();
        await _test.Decides(Decision.Decline, _attempt.Candidate);

        var first = await Copy(_attempt.Candidate, Decision.Decline);
        var second = await Copy(_attempt.Candidate, Decision.Decline);

        var status = await ReadStatus(_attempt.Candidate);
        Assert.Equal((1, 0), (first, second));
        Assert.Equal((true, false, null), (status.IsTold, status.IsWaiting, status.Sent!.Email));
        Assert.Contains(await _test.Log(), entry => entry.Action == TeamAction.CopiedDecision);
        Assert.DoesNotContain(await _test.Log(), entry => entry.Action == TeamAction.SentDecision);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_dismissed_decision_stays_untold_and_a_new_one_waits(bool isTest)
    {
        await TakeTest();
        var interview = await Hold(null);
        var round = isTest ? _attempt.Candidate : interview.Id;
        await DecideRound(Decision.Advance);

        await Messages.Dismiss(Team.Owner, Team.Id, [round], Decision.Decline, Later);
        Assert.True((await ReadStatus(round)).IsWaiting);
        await Messages.Dismiss(Team.Owner, Team.Id, [round], Decision.Advance, Later);
        Assert.True(await ReadStatus(round) is { IsWaiting: false, CanTell: true, Sent: null });

        await DecideRound(Decision.Decline);
        Assert.True((await ReadStatus(round)).IsWaiting);
        await DecideRound(Decision.Advance);
        Assert.True((await ReadStatus(round)).IsWaiting);

        Task DecideRound(Decision decision) =>
            isTest ? _test.Decides(decision, round) : Decide(Team.Owner, interview, decision);
    }

    [Fact]
    public async Task The_email_about_an_interview_is_independent_of_the_one_about_the_test()
    {
        await TakeTest();
        var interview = await Hold(_attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        await SendRejection(interview);
        await _test.Sends(Decision.Decline, _attempt.Candidate);

        await using var db = database.Context();
        var email = await db.Emails.SingleAsync(row => row.InterviewId == interview.Id, Later);
        await database.Emails.RecordOutcome(new(email.Id, Content: null), EmailState.Delayed, Later);

        var record = await db.Candidates.SingleAsync(row => row.Id == _attempt.Candidate, Later);
        Assert.Equal(EmailState.Delayed, (await ReadStatus(interview.Id)).Sent!.Email);
        Assert.Equal(EmailState.NoServer, record.DecisionEmailState);
    }

    [Fact]
    public async Task A_webhook_names_the_interview_that_was_decided()
    {
        await TakeTest();
        var interview = await Hold(_attempt.Candidate);
        var webhook = (await database.Webhooks.Add(
            Team.Owner, Team.Id, "https://hooks.example.org/", Later)).Succeeded();

        await Decide(Team.Owner, interview, Decision.Decline);

        await using var db = database.Context();
        var delivery = await db.Deliveries.SingleAsync(row => row.WebhookId == webhook.Id, Later);
        Assert.Matches($"candidate.decided.*{_attempt.Candidate}.*decline.*interviewId.*{interview.Id}", delivery.Body);
    }

    [Fact]
    public async Task The_candidates_own_file_has_only_what_was_written_before_the_decision_was_sent()
    {
        await TakeTest();
        var interview = await Hold(_attempt.Candidate, Team.Reviewer);
        await _test.Sends(Decision.Advance, _attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        var files = _test.Service<CandidateFiles>();
        Assert.Empty((await files.FindOwn(_attempt.Browser, _key, Later))!.LiveInterviews);

        await SendRejection(interview);
        await database.Delivers();
        await Submit(Team.Reviewer, interview.Id);
        await Decide(Team.Owner, interview, Decision.Advance);

        var entry = Assert.Single((await files.FindOwn(_attempt.Browser, _key, Later))!.LiveInterviews);
        var decision = Assert.Single(entry.Decisions);
        Assert.Single(entry.Interview.Scorecards);
        Assert.Equal((Decision.Decline, null, "Sorry, Ann"), (decision.Decision, decision.By, entry.Message?.Text));
    }

    [Fact]
    public async Task Withdrawing_removes_the_message_and_retention_removes_the_reasons()
    {
        await TakeTest();
        var interview = await Hold(_attempt.Candidate);
        await Decide(Team.Owner, interview, Decision.Decline);
        await SendRejection(interview);
        await using var db = database.Context();

        await CandidateApplications.Withdraw(db, _attempt.Browser, database.Clock.GetUtcNow());
        Assert.Null((await db.LiveInterviews.SingleAsync(row => row.Id == interview.Id, Later)).DecisionMessage);
        Assert.IsType<TeamRefusal.DataDeleted>((await Decide(Team.Owner, interview, Decision.Advance)).Refusal);

        database.Clock.Advance(TimeSpan.FromDays(800));
        await _test.Service<CandidateData>().DeleteDue(Later);
        Assert.False(await db.InterviewDecisions.AnyAsync(row => row.InterviewId == interview.Id, Later));
        Assert.False(await db.AuditEntries.AnyAsync(row => row.TeamId == Team.Id && row.Reason != null, Later));
    }

    [Fact]
    public async Task An_upgrade_gives_each_interview_only_what_was_decided_right_after_it()
    {
        await TakeTest();
        var first = await Hold(_attempt.Candidate);
        await _test.Decides(Decision.Advance, _attempt.Candidate);
        var second = await Hold(_attempt.Candidate);
        await _test.Sends(Decision.Decline, _attempt.Candidate);
        await using var db = database.Context();
        await db.Decisions.Where(row => row.CandidateId == _attempt.Candidate)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsStageKnown, false), Later);
        var third = await Hold(_attempt.Candidate);
        await _test.Decides(Decision.Advance, _attempt.Candidate);

        await database.RunUpgradeStep<Step04InterviewDecisions>();

        LiveInterview[] after = [await Read(first.Id), await Read(second.Id), await Read(third.Id)];
        Assert.Equal(
            [Decision.Advance, Decision.Decline, Decision.Open], after.Select(liveInterview => liveInterview.Decision));
        Assert.Equal([null, Decision.Decline, null], after.Select(liveInterview => liveInterview.SentDecision));
        var told = await Messages.ListRecipients(Team.Owner, Team.Id, [first.Id, second.Id, third.Id], Later);
        Assert.DoesNotContain(told!, recipient => recipient.Status.IsWaiting);
    }

    private async Task AssertOwnerIsBlind(LiveInterview interview, Refusal refusal)
    {
        Assert.Empty(await CountUndecided(Team.Owner));
        (await Decide(Team.Curator, interview, Decision.Decline)).Succeeded();

        Assert.Null((await Read(interview.Id)).Decision);
        Assert.Empty((await Decisions.ListForInterview(Team.Owner, Team.Id, interview.Id, Later))!);
        Assert.Null(await Messages.ListRecipients(Team.Owner, Team.Id, [interview.Id], Later));
        Assert.IsType<Refusal.NotFound>(
            (await Messages.Dismiss(Team.Owner, Team.Id, [interview.Id], Decision.Decline, Later)).Refusal);
        Assert.Equal(0, await Messages.CountUntold(Team.Owner, Team.Id, Later));
        Assert.IsType<Refusal.NotFound>((await SendRejection(interview)).Refusal);
        Assert.Equal(refusal, (await Decide(Team.Owner, interview, Decision.Advance)).Refusal);
        Assert.Equal(refusal, (await _test.Service<CandidateDecisions>()
            .DecideStages(Team.Owner, Team.Id, [], [interview.Id], Decision.Advance, "Why", Later)).Refusal);
    }

    private async Task TakeTest()
    {
        _test = await Round.Create(database);
        (_attempt, _key) = await _test.AddAttempt("0");
    }

    /// <summary>Holds an interview with a new set. The curator submits a scorecard, and the others owe one.</summary>
    private async Task<LiveInterview> Hold(Guid? candidate, params Guid[] others)
    {
        var set = await Team.Publishes(new FixedPart(_test.Question.Id));
        var request = new NewLiveInterview([Team.Curator, .. others]) { Candidate = candidate, Name = "Bo" };
        var started = await _test.Service<LiveInterviews>().Start(Team.Curator, Team.Id, set, request, Later);
        await Submit(Team.Curator, started.Succeeded());
        return await Read(started.Succeeded());
    }

    private async Task Submit(Guid user, Guid interview) => (await _test.Service<Scorecards>()
        .Submit(user, Team.Id, interview, new([new([])], Recommendation.StrongNo, ""), Later)).Succeeded();

    private Task<Result<Done>> Decide(Guid user, LiveInterview interview, Decision decision) =>
        Decisions.Decide(user, Team.Id, [interview.Id], decision, "Ann was vague", Later);

    private Task<Result<int>> SendRejection(LiveInterview interview)
    {
        var letter = new DecisionMailing(Decision.Decline, "Sorry, Ann", [interview.Id])
        {
            CanEmail = true,
        };
        return Messages.Send(Team.Owner, Team.Id, letter, Later);
    }

    private async Task<int> Copy(Guid round, Decision decision) =>
        (await Messages.Send(
            Team.Owner, Team.Id, new(decision, "Our news", [round]) { IsCopied = true }, Later)).Succeeded();

    private async Task<DecisionStatus> ReadStatus(Guid round) =>
        (await Messages.ListRecipients(Team.Owner, Team.Id, [round], Later))![0].Status;

    private async Task<IReadOnlyList<InterviewCount>> CountUndecided(Guid user) =>
        (await Decisions.CountUndecided(user, Team.Id, Later))!;

    private async Task<LiveInterview> Read(Guid interview) =>
        (await _test.Service<Scorecards>().List(Team.Owner, Team.Id, new(interview), Later))![0];

    private async Task<Decision> ReadTest() =>
        (await _test.Service<CandidateProfiles>().Find(Team.Owner, Team.Id, _attempt.Candidate, Later))!.Main.Decision;
}

public sealed class InterviewDecisionsOnSqlite(SqliteWithoutBank fixture)
    : InterviewDecisionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class InterviewDecisionsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : InterviewDecisionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
