using System.Text.Json.Nodes;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Hiring.Records;
using Interview.Data.Tests.Hiring.Sets.Updating;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Reports;

/// <summary>Tests begin after Ann has advanced on a test. Greenhouse and a webhook have been told.</summary>
public abstract class LatestDecisionTests(Database database) : IAsyncLifetime
{
    private Round _test = null!;
    private Guid _ann;

    private TestTeam Team => _test.Team;

    private CancellationToken Later => _test.Later;

    public async ValueTask InitializeAsync()
    {
        _test = await Round.Create(database);
        _ann = (await _test.AddAttempt("0")).Attempt.Candidate;
        await database.Webhooks.Add(Team.Owner, Team.Id, "https://hooks.example.org/", Later);
        await _test.Service<TrackerConnections>()
            .Connect(Team.Owner, Team.Id, Tracker.Greenhouse, "https://site.example.org/", secret: null, Later);
        var application = new Application(Tracker.Greenhouse, "ats-1", "a@example.org", "https://ats.example.org/1");
        await _test.Service<TrackedCandidates>().Link(Team.Owner, Team.Id, _test.Assessment, application, Later);
        await database.TimedEvents.PublishDue(Later);
        await _test.Sends(Decision.Advance, _ann);
        await TakeEvents();
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Every_reader_gets_the_decision_on_an_interview_and_the_table_keeps_the_one_on_the_test()
    {
        var interview = await Hold(_ann);
        await AssertEveryReaderGets(Decision.Advance);

        await Decide(interview, Decision.Decline);

        await AssertEveryReaderGets(Decision.Decline);
        Assert.Equal(["tracker", "webhook: decline, latest decline"], await TakeEvents());
        var overview = await database.TeamReports.GetOverview(Team.Owner, Team.Id, _test.Assessment, Later);
        Assert.Equal(Decision.Advance, overview!.Ranking.Single().Decision);
    }

    [Fact]
    public async Task The_stage_that_was_decided_last_counts()
    {
        var first = await Hold(_ann);
        var second = await Hold(_ann);

        await Decide(second, Decision.Advance);
        await Decide(first, Decision.Decline);
        await AssertEveryReaderGets(Decision.Decline);

        await _test.Decides(Decision.Advance, _ann);
        await AssertEveryReaderGets(Decision.Advance);
    }

    [Fact]
    public async Task Reopening_an_interview_brings_the_decision_before_it_back()
    {
        var interview = await Hold(_ann);
        await Decide(interview, Decision.Decline);
        await TakeEvents();

        await Decide(interview, Decision.Open);

        await AssertEveryReaderGets(Decision.Advance);
        Assert.Equal(["tracker", "webhook: open, latest advance"], await TakeEvents());
    }

    [Fact]
    public async Task Canceling_an_interview_is_published_only_if_its_decision_counted()
    {
        var undecided = await Hold(_ann);
        var declined = await Hold(_ann);
        await Decide(declined, Decision.Decline);
        await TakeEvents();
        var controls = _test.Service<LiveInterviewControls>();

        await controls.Cancel(Team.Owner, Team.Id, undecided.Id, Later);
        Assert.Empty(await TakeEvents());
        await controls.Cancel(Team.Owner, Team.Id, declined.Id, Later);

        await AssertEveryReaderGets(Decision.Advance);
        Assert.Equal(["tracker", "webhook: advance, latest advance"], await TakeEvents());
    }

    [Fact]
    public async Task Neither_a_correction_nor_its_undo_overrules_an_interview()
    {
        await Decide(await Hold(_ann), Decision.Decline);
        var asked = _test.Question.ContentHash;
        var corrected = await Team.Writes(
            Round.Choice, "Which one elects?\n\n- [ ] Raft\n- [x] FTP\n- [ ] DNS", _test.Question.Id);

        await database.Corrections.Apply(
            Team.Curator, Team.Id, _test.Assessment, new(asked, corrected.ContentHash), "Wrong key", Later);
        await AssertEveryReaderGets(Decision.Decline);
        await database.Corrections.Undo(Team.Curator, Team.Id, _test.Assessment, asked, 1, Later);

        await AssertEveryReaderGets(Decision.Decline);
        Assert.Equal([Decision.Advance, Decision.Open, Decision.Advance], await ListDecisionsOnTest());
    }

    [Fact]
    public async Task Undoing_an_update_of_the_test_does_not_overrule_an_interview()
    {
        var open = await OpenTest.Create(database);
        _test = new Round(open.Team, open.Id, (await open.FindItem()).Question);
        _ann = await open.Take("0", "0");
        await _test.Decides(Decision.Advance, _ann);
        await Decide(await Hold(_ann), Decision.Decline);
        await open.Edit("Which one elcts?\n\n- [ ] Rafft\n- [x] FTP");

        await open.Undo(await open.Update());

        Assert.Equal([Decision.Advance, Decision.Open, Decision.Advance], await ListDecisionsOnTest());
        await AssertEveryReaderGets(Decision.Decline);
    }

    [Theory, InlineData("merge"), InlineData("address")]
    public async Task An_interview_under_another_name_counts_once_it_is_known_to_be_the_same_person(string change)
    {
        var interview = await Hold(candidate: null);
        await Decide(interview, Decision.Decline);
        await AssertEveryReaderGets(Decision.Advance);
        Assert.Empty(await TakeEvents());
        var profiles = _test.Service<CandidateProfiles>();
        await profiles.Rename(Team.Owner, Team.Id, interview.Candidate.Id, "Ann", Later);

        await (change == "merge"
            ? profiles.Merge(Team.Owner, Team.Id, _ann, interview.Candidate.Id, Later)
            : profiles.CorrectEmail(Team.Owner, Team.Id, interview.Candidate.Id, "a@example.org", Later));

        await AssertEveryReaderGets(Decision.Decline);
        Assert.Equal(["tracker", "webhook: decline, latest decline"], await TakeEvents());
        await Decide(interview, Decision.Advance);
        Assert.Equal(["tracker", "webhook: advance, latest advance"], await TakeEvents());
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_interview_for_another_role_counts_only_for_that_role(bool isSetUpFromTest)
    {
        var otherSet = await Team.Publishes(new FixedPart(_test.Question.Id));
        var other = _test with { Assessment = await Team.Assesses(otherSet) };
        var otherRecord = (await other.AddAttempt("0")).Attempt.Candidate;
        await _test.AddAttempt("0"); // a later test, which a guess by date would choose
        var interview = await Hold(isSetUpFromTest ? _ann : null, otherSet);
        await _test.Service<CandidateProfiles>().Merge(Team.Owner, Team.Id, _ann, interview.Candidate.Id, Later);
        await TakeEvents();

        await Decide(interview, Decision.Decline);

        await AssertEveryReaderGets(Decision.Advance);
        Assert.Equal(Decision.Decline, (await ReadResult(Team.Owner, other, otherRecord)).Decision);
        Assert.Equal(["webhook: decline, latest decline"], await TakeEvents());
    }

    [Fact]
    public async Task A_new_application_does_not_inherit_an_earlier_rejection()
    {
        var interview = await Hold(candidate: null);
        await _test.Service<CandidateProfiles>().Merge(Team.Owner, Team.Id, _ann, interview.Candidate.Id, Later);
        await Decide(interview, Decision.Decline);

        var again = (await _test.AddAttempt("0")).Attempt.Candidate;
        await Decide(interview, Decision.Decline);

        await AssertEveryReaderGets(Decision.Decline);
        Assert.Equal(Decision.Open, (await ReadResult(Team.Owner, _test, again)).Decision);
    }

    [Fact]
    public async Task A_result_has_the_decision_that_the_candidate_was_told_last()
    {
        var interview = await Hold(_ann);
        await Decide(interview, Decision.Decline);
        Assert.Equal(Decision.Advance, (await ReadResult(Team.Owner, _test, _ann)).SentDecision);

        await _test.Service<DecisionMessages>()
            .Send(Team.Owner, Team.Id, new(Decision.Decline, "Sorry", [interview.Id]), Later);

        Assert.Equal(Decision.Decline, (await ReadResult(Team.Owner, _test, _ann)).SentDecision);
    }

    [Fact]
    public async Task An_interviewer_who_owes_a_scorecard_gets_no_decision()
    {
        await Decide(await Hold(_ann), Decision.Decline);

        await Hold(_ann, set: null, Team.Reviewer);

        await AssertEveryReaderGets(Decision.Open, Team.Reviewer);
        await AssertEveryReaderGets(Decision.Decline);
    }

    [Fact]
    public async Task A_blind_grader_does_not_get_the_decision_on_an_interview()
    {
        var question = await ScriptedRound.Written(Team, points: 2);
        _test = new Round(Team, await Team.Assesses(await Team.Publishes(new FixedPart(question.Id))), question);
        _ann = (await _test.AddAttempt("\nBy votes")).Attempt.Candidate;
        await _test.Service<GradingTeams>().SetGrader(Team.Owner, Team.Id, _test.Assessment, Team.Owner, true, Later);

        await Decide(await Hold(_ann), Decision.Decline);

        await AssertEveryReaderGets(Decision.Open, Team.Owner);
        await AssertEveryReaderGets(Decision.Decline, Team.Viewer);
    }

    [Fact]
    public async Task Decisions_keep_their_order_after_the_clock_goes_back()
    {
        var interview = await Hold(_ann);

        database.Clock.Advance(TimeSpan.FromMinutes(-10));
        await _test.Decides(Decision.Decline, _ann);
        await Decide(interview, Decision.Decline);
        database.Clock.Advance(TimeSpan.FromMinutes(-10));
        await Decide(interview, Decision.Advance);
        database.Clock.Advance(TimeSpan.FromMinutes(20));

        var history = await _test.Service<InterviewDecisions>()
            .ListForInterview(Team.Owner, Team.Id, interview.Id, Later);
        Assert.Equal([Decision.Decline, Decision.Advance], await ListDecisionsOnTest());
        Assert.Equal([Decision.Advance, Decision.Decline], history!.Select(entry => entry.Decision));
        await AssertEveryReaderGets(Decision.Advance);
    }

    [Fact]
    public async Task An_upgrade_tells_the_tracker_once_about_a_decision_that_an_earlier_release_kept_from_it()
    {
        await Decide(await Hold(_ann), Decision.Decline);
        await using var db = database.Context();
        await db.Deliveries.Where(row => row.DueAt != null).ExecuteDeleteAsync(Later);

        await database.RunUpgradeStep<Step06TrackerDecisions>();
        await database.RunUpgradeStep<Step06TrackerDecisions>();

        Assert.Equal(["tracker"], await TakeEvents());
    }

    [Fact]
    public async Task A_viewer_gets_no_decision_from_an_interview_that_they_cannot_open()
    {
        var interview = await Hold(candidate: null);
        await _test.Service<CandidateProfiles>().Merge(Team.Owner, Team.Id, _ann, interview.Candidate.Id, Later);
        await Decide(interview, Decision.Decline);

        await _test.Service<ViewerAccess>().SetAssessments(Team.Owner, Team.Id, Team.Viewer, [_test.Assessment], Later);

        var ranking = await database.TeamReports.GetRanking(Team.Viewer, Team.Id, _test.Assessment, Later);
        Assert.Equal((Decision.Advance, null), (ranking![0].Decision, ranking[0].DecidedInterview));
    }

    [Fact]
    public async Task Repeating_an_overruled_decision_in_the_table_makes_it_the_latest()
    {
        var interview = await Hold(_ann);
        await Decide(interview, Decision.Decline);
        var decisions = _test.Service<CandidateDecisions>();

        await decisions.DecideStages(Team.Owner, Team.Id, [_ann], [], Decision.Advance, "After all", Later);
        await AssertEveryReaderGets(Decision.Advance);

        await decisions.DecideStages(Team.Owner, Team.Id, [], [interview.Id], Decision.Decline, "Still", Later);
        await AssertEveryReaderGets(Decision.Decline);
    }

    /// <summary>Checks the API's and the trackers' result, both downloads, and the shared ranking.</summary>
    private async Task AssertEveryReaderGets(Decision expected, Guid? reader = null)
    {
        var user = reader ?? Team.Owner;
        var links = _test.Service<ReportLinks>();
        var key = (await links.Share(Team.Owner, Team.Id, _test.Assessment, days: 1, Later)).Succeeded();
        var points = await _test.Service<PointTables>().GetForAssessment(user, Team.Id, _test.Assessment, Later);
        IEnumerable<RankedCandidate>[] readers =
        [
            [await ReadResult(user, _test, _ann)],
            (await database.TeamReports.GetRanking(user, Team.Id, _test.Assessment, Later))!,
            points!.Rows.Select(row => row.Candidate),
            (await links.Open(key, user, Later))!.Ranking,
        ];
        Assert.All(readers, rows => Assert.Equal(expected, rows.Single(row => row.Id == _ann).Decision));
    }

    private async Task<RankedCandidate> ReadResult(Guid user, Round test, Guid record) =>
        (await _test.Service<CandidateResults>().Find(user, Team.Id, test.Assessment, record, Later))!.Candidate;

    private async Task<IEnumerable<Decision>> ListDecisionsOnTest() =>
        (await _test.Service<CandidateDecisions>().ListForCandidate(Team.Owner, Team.Id, _ann, Later))!
            .Select(entry => entry.Decision);

    /// <summary>Delivers the team's events, and describes those about decisions.</summary>
    private async Task<List<string>> TakeEvents()
    {
        await using var db = database.Context();
        var receivers = await db.Webhooks.Where(row => row.TeamId == Team.Id)
            .ToDictionaryAsync(row => row.Id, row => row.Tracker, Later);
        var due = db.Deliveries.Where(row => receivers.Keys.Contains(row.WebhookId) && row.DueAt != null);
        var events = await due.Where(row => row.Event == "candidate.decided").ToListAsync(Later);
        await due.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DueAt, (DateTimeOffset?)null), Later);
        return
        [
            .. from row in events
               let data = JsonNode.Parse(row.Body)!["data"]!
               orderby receivers[row.WebhookId] is null
               select receivers[row.WebhookId] is null
                   ? $"webhook: {data["decision"]}, latest {data["latestDecision"]}"
                   : "tracker",
        ];
    }

    /// <summary>Holds an interview. The curator submits a scorecard, and the others owe one.</summary>
    private async Task<LiveInterview> Hold(Guid? candidate, Guid? set = null, params Guid[] others)
    {
        set ??= await Team.Publishes(new FixedPart(_test.Question.Id));
        var request = new NewLiveInterview([Team.Curator, .. others]) { Candidate = candidate, Name = "Annie" };
        var started = await _test.Service<LiveInterviews>().Start(Team.Curator, Team.Id, set.Value, request, Later);
        var scorecards = _test.Service<Scorecards>();
        await scorecards.Submit(
            Team.Curator, Team.Id, started.Succeeded(), new([new([])], Recommendation.No, ""), Later);
        return (await scorecards.List(Team.Curator, Team.Id, new(started.Succeeded()), Later))![0];
    }

    private async Task Decide(LiveInterview interview, Decision decision) => (await _test.Service<InterviewDecisions>()
        .Decide(Team.Curator, Team.Id, [interview.Id], decision, "Ann was vague", Later)).Succeeded();
}

public sealed class LatestDecisionsOnSqlite(SqliteWithoutBank fixture)
    : LatestDecisionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class LatestDecisionsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : LatestDecisionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
