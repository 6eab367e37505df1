using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Interviewing;

public abstract class LiveInterviewTests(Database database)
{
    private static readonly Scorecard Half = new([new([0], "A note"), new([])], Recommendation.No, "A summary");
    private static readonly Scorecard Full = new([new([0]), new(null)], Recommendation.Yes, "");

    private static readonly JsonSerializerOptions EnumsAsText =
        new() { Converters = { new JsonStringEnumConverter() } };

    private TestTeam _team = null!;
    private Guid _set;
    private LiveInterview _interview = null!;

    private static CancellationToken Cancel => Learner.Cancel;

    private LiveInterviewControls Controls => Get<LiveInterviewControls>();

    private CandidateScreens Screens => Get<CandidateScreens>();

    [Fact]
    public async Task Only_the_panel_is_blind_until_it_submits()
    {
        await Start();
        var candidate = _interview.Candidate.Id;
        await Submit(_team.Owner, Half);
        await Get<InterviewDecisions>()
            .Decide(_team.Owner, _team.Id, [_interview.Id], Decision.Decline, "Weak", Cancel);

        var hidden = await Read(_team.Curator);
        Assert.Equal((1, null, null), (hidden.Submitted, hidden.Share, hidden.Decision));
        Assert.Equal([_team.Curator], hidden.Missing.Select(member => member.Id));
        Assert.Empty((await Get<InterviewDecisions>().ListForInterview(_team.Curator, _team.Id, hidden.Id, Cancel))!);
        Assert.Null(await Get<CandidateFiles>().Export(_team.Curator, _team.Id, candidate, FileCopy.Team, Cancel));
        Assert.Equal(0.5, (await Read(_team.Reviewer)).Share);
        Assert.IsType<TeamRefusal.NotOnPanel>((await Submit(_team.Reviewer, Full)).Refusal);

        (await Submit(_team.Curator, Full)).Succeeded();
        Assert.Equal(0.5, (await Read(_team.Curator)).Share); // the questions average 1 and 0
        var copy = await Get<CandidateFiles>().Export(_team.Curator, _team.Id, candidate, FileCopy.Candidate, Cancel);
        Assert.Equal([null, null], copy!.LiveInterviews[0].Interview.Scorecards.Select(scorecard => scorecard.By));
    }

    [Fact]
    public async Task An_interviewer_finds_the_decision_on_a_test_nowhere()
    {
        await Start();
        var (assessment, candidate) = await TakeTest();
        await Submit(_team.Curator, Half);
        await Get<CandidateProfiles>().Merge(_team.Curator, _team.Id, candidate, _interview.Candidate.Id, Cancel);
        await Get<CandidateDecisions>().Decide(_team.Curator, _team.Id, candidate, Decision.Decline, "Weak", Cancel);
        var user = _team.Owner;
        var link = await Get<ReportLinks>().Share(user, _team.Id, assessment, days: 1, Cancel);

        object?[] seen =
        [
            await Get<AssessmentReports>().GetRanking(user, _team.Id, assessment, Cancel),
            (await Get<AssessmentReports>().GetReport(user, _team.Id, candidate, Cancel))!.Candidate,
            (await Get<ReportLinks>().Open(link.Succeeded(), user, Cancel))!.Ranking,
            (await Get<ReportLinks>().Open(link.Succeeded(), reader: null, Cancel))!.Ranking,
            await Get<CandidateProfiles>().Find(user, _team.Id, candidate, Cancel),
            await _team.ListCandidates(user),
            await Get<DecisionMessages>().ListRecipients(user, _team.Id, [candidate], Cancel),
            await Get<AuditLog>().Export(user, _team.Id, assessment: null, Cancel),
        ];

        Assert.DoesNotMatch("\"Decline\"|Weak\"", JsonSerializer.Serialize(seen, EnumsAsText));
        Assert.Equal(0, await Get<DecisionMessages>().CountUntold(user, _team.Id, Cancel));
        Assert.IsType<TeamRefusal.ScorecardRequired>(
            (await Get<CandidateDecisions>().Decide(
                user, _team.Id, candidate, Decision.Advance, "Fine", Cancel)).Refusal);
        await Submit(user, Full);
        var ranking = await Get<AssessmentReports>().GetRanking(user, _team.Id, assessment, Cancel);
        Assert.Equal(Decision.Decline, ranking![0].Decision);
    }

    [Fact]
    public async Task A_merge_leaves_each_stage_with_its_own_decision()
    {
        await Start();
        var (assessment, candidate) = await TakeTest();
        var interviewed = _interview.Candidate.Id;
        await Submit(_team.Owner, Half);
        await Get<InterviewDecisions>()
            .Decide(_team.Owner, _team.Id, [_interview.Id], Decision.Decline, "Weak", Cancel);

        await Get<CandidateProfiles>().Merge(_team.Owner, _team.Id, interviewed, candidate, Cancel);
        var table = await Get<AssessmentReports>().GetOverview(_team.Owner, _team.Id, assessment, Cancel);
        var download = await Get<AssessmentReports>().GetRanking(_team.Owner, _team.Id, assessment, Cancel);
        await Get<CandidateDecisions>().Decide(_team.Owner, _team.Id, candidate, Decision.Advance, "Better", Cancel);

        Assert.Equal((Decision.Open, Decision.Decline), (table!.Ranking[0].Decision, download![0].Decision));
        Assert.Equal(Decision.Decline, (await Read(_team.Owner)).Decision);
    }

    [Fact]
    public async Task A_viewer_on_the_panel_gets_that_interview_and_nothing_else()
    {
        await Start();
        var (assessment, candidate) = await TakeTest();
        await Get<ViewerAccess>().SetAssessments(_team.Owner, _team.Id, _team.Viewer, [], Cancel);

        await Controls.SetPanel(_team.Owner, _team.Id, _interview.Id, [_team.Viewer], Cancel);
        await Get<CandidateProfiles>().Merge(_team.Owner, _team.Id, candidate, _interview.Candidate.Id, Cancel);

        Assert.NotNull(await Get<LiveInterviewKits>().GetForInterview(_team.Viewer, _team.Id, _interview.Id, Cancel));
        (await Submit(_team.Viewer, Half)).Succeeded();
        Assert.Null((await Read(_team.Viewer)).Decision);
        var profile = Assert.Single((await Get<CandidateProfiles>().ListForTeam(_team.Viewer, _team.Id, Cancel))!);
        Assert.Null(Assert.Single(profile.Records).TestTitle);
        var list = await _team.ListCandidates(_team.Viewer);
        Assert.Equal(_interview.Id, Assert.Single(Assert.Single(list.Rows).Stages).Id);
        Assert.Empty(list.Sources);
        Assert.Null(await Get<AssessmentReports>().GetRanking(_team.Viewer, _team.Id, assessment, Cancel));
    }

    [Fact]
    public async Task Leaving_the_panel_to_read_and_coming_back_shows_on_the_scorecard()
    {
        await Start();
        await Submit(_team.Owner, Half);
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        await Controls.SetPanel(_team.Curator, _team.Id, _interview.Id, [], Cancel);
        Assert.Single((await Read(_team.Curator)).Scorecards);
        await Controls.SetPanel(_team.Curator, _team.Id, _interview.Id, [_team.Curator], Cancel);
        await Submit(_team.Curator, Half);

        Assert.Equal([false, true], (await Read(_team.Viewer)).Scorecards.Select(card => card.HasJoinedLate));
        Assert.Equal(2, (await ListActions()).Count(action => action == TeamAction.ChangedPanel));
    }

    [Fact]
    public async Task An_amendment_needs_the_current_version_and_keeps_the_first_recommendation()
    {
        await Start();
        await Submit(_team.Owner, Half);

        Assert.IsType<TeamRefusal.EditConflict>((await Submit(_team.Owner, Full)).Refusal);
        (await Submit(_team.Owner, Full with { Version = 1 })).Succeeded();

        var card = Assert.Single((await Read(_team.Viewer)).Scorecards);
        Assert.Equal((Recommendation.Yes, Recommendation.No), (card.Recommendation, card.FirstRecommendation));
        Assert.Contains(TeamAction.AmendedScorecard, await ListActions());
    }

    [Fact]
    public async Task A_partial_interview_has_no_percentage()
    {
        await Start();

        await Submit(_team.Owner, Full);

        var interview = await Read(_team.Owner);
        Assert.Equal((null, 1, 2.0), (interview.Share, interview.ScoredCount, interview.AverageRecommendation));
    }

    [Fact]
    public async Task A_canceled_interview_takes_no_scorecard_and_can_be_set_up_again()
    {
        await Start();
        var again = new NewLiveInterview([_team.Owner]) { Candidate = _interview.Candidate.Id };
        var refused = await Get<LiveInterviews>().Start(_team.Owner, _team.Id, _set, again, Cancel);

        await Controls.Cancel(_team.Reviewer, _team.Id, _interview.Id, Cancel);

        Assert.IsType<TeamRefusal.AlreadyInterviewed>(refused.Refusal);
        Assert.IsType<TeamRefusal.InterviewCanceled>((await Submit(_team.Owner, Half)).Refusal);
        Assert.Equal(LiveInterviewStatus.Canceled, (await Screens.Find(_interview.Key!, Cancel))!.Status);
        (await Get<LiveInterviews>().Start(_team.Owner, _team.Id, _set, again, Cancel)).Succeeded();
        Assert.Contains(TeamAction.CanceledInterview, await ListActions());
    }

    [Fact]
    public async Task A_replaced_link_stops_working()
    {
        await Start();

        await Controls.ReplaceLink(_team.Reviewer, _team.Id, _interview.Id, Cancel);

        Assert.Null(await Screens.Find(_interview.Key!, Cancel));
        var notice = await Screens.FindNotice((await Read(_team.Owner)).Key!, Cancel);
        Assert.Equal(("Payments", 2), (notice!.Team, notice.Interviewers.Length));
        Assert.Equal($"{_team.Reviewer:n}@example.org", notice.Contact);
        Assert.Contains(TeamAction.ReplacedInterviewLink, await ListActions());
    }

    [Fact]
    public async Task The_candidate_can_draw_from_when_the_board_is_shown_until_the_end()
    {
        await Start();
        Assert.Null(await Screens.SaveBoard(_interview.Key!, new("early", 0), Cancel));

        await Screens.ShowBoard(_team.Owner, _team.Id, _interview.Id, isShown: true, Cancel);
        await Screens.SaveBoard(_interview.Key!, new("first", 0), Cancel);
        Assert.Equal(new("first", 1), await Screens.SaveBoard(_interview.Key!, new("older tab", 0), Cancel));
        await Controls.End(_team.Owner, _team.Id, _interview.Id, Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Null(await Screens.SaveBoard(_interview.Key!, new("late", 1), Cancel));
        Assert.Equal("", (await Screens.Find(_interview.Key!, Cancel))!.Board.Text);
        Assert.Equal("first", (await Screens.FindForMember(_team.Viewer, _team.Id, _interview.Id, Cancel))!.Board.Text);
    }

    [Fact]
    public async Task An_interview_from_format_5_gets_those_who_scored_or_took_notes_as_its_panel()
    {
        await Start();
        await Submit(_team.Owner, Half);
        await database.Drafts.Write(_team.Curator, $"/interviews/{_interview.Id}", new("A note", 0), Cancel);
        await using var db = database.Context();
        await db.PanelMembers.Where(row => row.InterviewId == _interview.Id).ExecuteDeleteAsync(Cancel);
        await db.LiveInterviews.Where(row => row.Id == _interview.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CreatedBy, (Guid?)null), Cancel);

        await database.RunUpgradeStep<Step03InterviewPanels>();

        var interview = await Read(_team.Reviewer);
        Assert.Equal([_team.Owner, _team.Curator], interview.Panel.Select(member => member.Id));
        Assert.Equal(LiveInterviewStatus.Ended, interview.Status);
        Assert.False(Assert.Single(interview.Scorecards).HasJoinedLate);
    }

    [Theory, InlineData(0, 0), InlineData(0, 1), InlineData(-1, 0)]
    public async Task Points_beyond_the_rubric_are_refused(int first, int second)
    {
        await Start();

        var outcome = await Submit(_team.Owner, Full with { Answers = [new([first, second]), new(null)] });

        Assert.IsType<TeamRefusal.InvalidChoice>(outcome.Refusal);
    }

    [Fact]
    public async Task The_link_has_a_question_from_when_it_is_shown_until_the_last_scorecard()
    {
        await Start();
        Assert.Equal(new CandidateScreen(Elapsed: null), await Screens.Find(_interview.Key!, Cancel));

        await Screens.Show(_team.Reviewer, _team.Id, _interview.Id, new(1), Cancel);
        await Submit(_team.Owner, Half);
        database.Clock.Advance(TimeSpan.FromHours(3));
        Assert.Equal($"{_team.Id:n}/b", (await Screens.Find(_interview.Key!, Cancel))!.Question!.Id);

        await Submit(_team.Curator, Half);
        var ended = new CandidateScreen(TimeSpan.FromHours(3)) { Status = LiveInterviewStatus.Ended };
        Assert.Equal(ended, await Screens.Find(_interview.Key!, Cancel));
    }

    [Fact]
    public async Task Interviews_stay_apart_from_timed_tests_and_other_teams()
    {
        await Start();
        var other = await TestTeam.Create(database);

        Assert.Empty((await Get<Assessments>().ListForTeam(_team.Owner, _team.Id, Cancel))!);
        Assert.Empty((await Get<Scorecards>().List(other.Owner, other.Id, new(_interview.Id), Cancel))!);
        var outsider = await Controls.SetPanel(_team.Owner, _team.Id, _interview.Id, [other.Owner], Cancel);
        Assert.IsType<TeamRefusal.InvalidPanel>(outsider.Refusal);
    }

    [Fact]
    public async Task Retention_deletes_the_interview_and_its_scorecards()
    {
        await Start();
        await Submit(_team.Owner, Half);

        database.Clock.Advance(TimeSpan.FromDays(400));
        await Get<CandidateData>().DeleteDue(Cancel);

        await using var db = database.Context();
        Assert.False(await db.Scorecards.AnyAsync(row => row.InterviewId == _interview.Id, Cancel));
        Assert.Null(await Get<CandidateScreens>().Find(_interview.Key!, Cancel));
    }

    private async Task Start()
    {
        _team = await TestTeam.Create(database);
        _set = await _team.Publishes(
            new FixedPart(database.Bank.Put(SelfGraded.Ask($"{_team.Id:n}/a")).Id),
            new FixedPart(database.Bank.Put(SelfGraded.Ask($"{_team.Id:n}/b")).Id));
        var request = new NewLiveInterview([_team.Owner, _team.Curator]) { Name = "Some Name" };
        await Get<LiveInterviews>().Start(_team.Reviewer, _team.Id, _set, request, Cancel);
        _interview = await Read(_team.Reviewer);
    }

    private async Task<(Guid Assessment, Guid Candidate)> TakeTest()
    {
        var assessment = await _team.Assesses(_set);
        var attempt = await Attempt.Start(database, (await _team.Invites(assessment)).Key);
        await attempt.Submits();
        return (assessment, attempt.Candidate);
    }

    private async Task<IEnumerable<TeamAction>> ListActions() =>
        (await Get<AuditLog>().ListPage(_team.Owner, _team.Id, 1, 100, Cancel))!.Select(entry => entry.Action);

    private async Task<LiveInterview> Read(Guid user) =>
        Assert.Single((await Get<Scorecards>().List(user, _team.Id, new(Set: _set), Cancel))!);

    private Task<Result<Done>> Submit(Guid user, Scorecard scorecard) =>
        Get<Scorecards>().Submit(user, _team.Id, _interview.Id, scorecard, Cancel);

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}

public sealed class LiveInterviewsOnSqlite(SqliteDatabase database)
    : LiveInterviewTests(database), IClassFixture<SqliteDatabase>;

public sealed class LiveInterviewsOnPostgreSql(PostgreSqlDatabase database)
    : LiveInterviewTests(database), IClassFixture<PostgreSqlDatabase>;
