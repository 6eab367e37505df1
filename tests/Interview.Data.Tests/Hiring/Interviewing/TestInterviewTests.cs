using System.Text.Json;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Interviewing;

/// <summary>Live interviews that talk through a candidate's own answers.</summary>
public abstract class TestInterviewTests(Database database)
{
    private const string Choice = "kind: single-choice";
    private const string Options = "Which one elects?\n\n- [x] Raft\n- [ ] FTP";
    private const string Written = "\nBecause of the overlap";
    private const string Open = "Why?\n\n## Model answer\n\nSo.\n\n## Rubric\n\n- One\n- Two";

    private static readonly (string Keys, string Body) Calculation =
        ("kind: numeric\nvary: { n: [3, 5, 7] }\nanswer: \"{= n * 2}\"", "What is twice {n}?");

    private TestTeam _team = null!;
    private Guid _set;
    private Guid _test;

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task It_picks_two_correct_choices_a_wrong_one_a_calculation_and_a_written_answer()
    {
        await Publish([.. Enumerable.Repeat((Choice, Options), 6), Calculation, ("kind: open", Open)]);
        var candidate = await Take("1", "0", "1", "0", "0", "0", "1", Written);

        var kit = await GetKit(_team.Owner, await Start(candidate));

        Assert.Equal([0, 1, 3, 6, 7], kit!.Questions.Select(entry => entry.Item.TestIndex));
        Assert.Equal(["1", "0", "0", "1", Written], kit.Answers.OrderBy(pair => pair.Key)
            .Select(pair => pair.Value.Item.Response));
        Assert.NotEqual(kit.Answers[3].Item.Question.Prompt.Plain, kit.Questions[3].Question.Prompt.Plain);
        Assert.Equal(20, kit.Minutes);
    }

    [Fact]
    public async Task Correct_answers_fill_in_before_wrong_and_empty_ones()
    {
        await Publish([.. Enumerable.Repeat((Choice, Options), 8)]);
        var candidate = await Take("1", "1", "1", "0", "0", "0", "0");

        var kit = await GetKit(_team.Owner, await Start(candidate));

        Assert.Equal([0, 3, 4, 5, 6], kit!.Questions.Select(entry => entry.Item.TestIndex));
    }

    [Fact]
    public async Task Ratings_are_counted_and_leave_the_score_of_the_test()
    {
        await Publish([.. Enumerable.Repeat((Choice, Options), 5)]);
        var interview = await Start(await Take("0", "0", "0", "0", "0"));
        ScorecardAnswer[] ratings = [new([0]), new([]), new([]), new([0], IsPartial: true), new(null)];

        await Get<Scorecards>()
            .Submit(_team.Owner, _team.Id, interview, new([.. ratings], Recommendation.No, ""), Cancel);

        var liveInterview =
            Assert.Single((await Get<Scorecards>().List(_team.Owner, _team.Id, new(interview), Cancel))!);
        Assert.Equal(((1, 1), 4), (liveInterview.Explained, liveInterview.ScoredCount));
        var ranked = Assert.Single((await Get<AssessmentReports>().GetRanking(_team.Owner, _team.Id, _test, Cancel))!);
        Assert.Equal(5, ranked.Points);
    }

    [Fact]
    public async Task Its_decision_is_the_only_one_that_is_due()
    {
        await Publish((Choice, Options));
        var interview = await Start(await Take("0"));
        var scorecard = new Scorecard([new([])], Recommendation.No, "");
        await Get<Scorecards>().Submit(_team.Owner, _team.Id, interview, scorecard, Cancel);

        var due = await _team.ListCandidates(_team.Owner);
        await Get<InterviewDecisions>().Decide(_team.Owner, _team.Id, [interview], Decision.Decline, "Weak", Cancel);

        Assert.Equal(interview, Assert.Single(due.Rows[0].Stages, stage => stage.State == StageState.ToDecide).Id);
        var counts = (await _team.ListCandidates(_team.Owner, new() { Test = _test })).StateCounts;
        Assert.Equal((0, 1), (counts[StageState.ToDecide], counts[StageState.Decided]));
    }

    [Fact]
    public async Task Its_decision_opens_the_survey_of_the_test()
    {
        await Publish((Choice, Options));
        var link = await _team.Invites(
            await _team.Assesses(_set, TestTeam.Terms(database) with { SkipsDemographicSurvey = false }));
        await (await Attempt.Start(database, link.Key)).Submits();
        var interview = await Start(link.Candidate);
        await Get<Scorecards>()
            .Submit(_team.Owner, _team.Id, interview, new([new([0])], Recommendation.Yes, ""), Cancel);
        await Get<InterviewDecisions>().Decide(_team.Owner, _team.Id, [interview], Decision.Advance, "Clear", Cancel);
        Assert.Null(await Get<DemographicSurveys>().HasAnswered(link.Key, Cancel));

        var message = new DecisionMailing(Decision.Advance, "Our news", [interview]) { IsCopied = true };
        await Get<DecisionMessages>().Send(_team.Owner, _team.Id, message, Cancel);
        var answers = new Dictionary<string, string>(StringComparer.Ordinal) { ["gender"] = "Woman" };

        (await Get<DemographicSurveys>().Submit(link.Key, answers, Cancel)).Succeeded();
        await Get<CandidateData>().Delete(_team.Owner, _team.Id, link.Candidate, Cancel);
        await using var db = database.Context();
        var tests = db.Assessments.Where(row => row.TeamId == _team.Id).Select(row => row.Id);
        var counts = await db.GroupCounts.Where(row => tests.Contains(row.AssessmentId)).ToListAsync(Cancel);
        Assert.Equal([true, true], counts.Select(row => row.IsAdvanced)); // her group, and everyone who was deleted
    }

    [Fact]
    public async Task A_blind_grader_gets_the_written_answer_without_the_grades()
    {
        await Publish(("kind: open", Open));
        var candidate = await Take(Written);
        await _team.Grades(_team.Owner, candidate, new RubricGrade(0, [0]));
        var interview = await Start(candidate, _team.Owner, _team.Reviewer);

        var blind = (await GetKit(_team.Reviewer, interview))!.Answers[0];

        Assert.Equal((Written, null, null), (blind.Item.Response, blind.Item.Score, blind.MissedPoint));
        Assert.Empty(blind.Item.Grades);
        Assert.Equal(1, (await GetKit(_team.Owner, interview))!.Answers[0].MissedPoint);
    }

    [Fact]
    public async Task Only_the_panel_and_those_who_may_read_the_test_get_the_answers()
    {
        await Publish((Choice, Options));
        await Get<ViewerAccess>().SetAssessments(_team.Owner, _team.Id, _team.Viewer, [], Cancel);
        var other = await TestTeam.Create(database);
        var candidate = await Take("1");
        var interview = await Start(candidate);

        Assert.Null(await GetKit(_team.Viewer, interview));
        Assert.Null(await GetKit(other.Owner, interview));
        Assert.Null(await Get<LiveInterviewKits>().GetForInterview(other.Owner, other.Id, interview, Cancel));
        await Get<LiveInterviewControls>().SetPanel(_team.Owner, _team.Id, interview, [_team.Viewer], Cancel);
        Assert.Equal("1", (await GetKit(_team.Viewer, interview))!.Answers[0].Item.Response);
        Assert.Null(await Get<AssessmentReports>().GetReport(_team.Viewer, _team.Id, candidate, Cancel));
    }

    [Fact]
    public async Task An_interview_stores_no_answer_and_goes_with_the_candidate()
    {
        await Publish(("kind: open", Open));
        var candidate = await Take(Written);
        var interview = await Start(candidate);
        var listed = await Get<Scorecards>().List(_team.Owner, _team.Id, new(interview), Cancel);

        await Get<CandidateData>().Delete(_team.Owner, _team.Id, candidate, Cancel);

        Assert.DoesNotContain("overlap", JsonSerializer.Serialize(listed), StringComparison.Ordinal);
        Assert.Null(await GetKit(_team.Owner, interview));
    }

    [Fact]
    public async Task It_needs_a_finished_test_and_is_held_once()
    {
        await Publish((Choice, Options));
        var attempt = await Attempt.Start(database, (await _team.Invites(_test)).Key);
        var request = new NewLiveInterview([_team.Owner]) { Candidate = attempt.Candidate };
        var refusals = new List<Refusal?> { await TryStart() };

        await attempt.Submits();
        refusals.AddRange(await TryStart(), await TryStart());

        Assert.Equal([new Refusal.NotFound(), null, new TeamRefusal.AlreadyInterviewed()], refusals);

        async Task<Refusal?> TryStart() =>
            (await Get<LiveInterviews>().StartAboutTest(_team.Owner, _team.Id, request, Cancel)).Refusal;
    }

    [Fact]
    public async Task A_question_with_a_run_gets_a_setting_that_changes_its_result()
    {
        await Publish(($"{Choice}\nscenario: quorum?n=3&w=2&r=2&down=1&holders-down=1", Options));
        var interview = await Start(await Take("0"));
        await Get<CandidateScreens>().Show(_team.Owner, _team.Id, interview, new(0, ShowsWidget: true), Cancel);

        var change = (await GetKit(_team.Owner, interview))!.Questions[0].Item.RunChange;

        Assert.NotEqual(change!.Before, change.After);
        var screen = await Get<CandidateScreens>().FindForMember(_team.Owner, _team.Id, interview, Cancel);
        var key = (await Get<Scorecards>().List(_team.Owner, _team.Id, new(interview), Cancel))![0].Key!;
        Assert.True(screen!.ShowsWidget);
        Assert.Equal(change.Link, (await Get<CandidateScreens>().FindWithRun(key, Cancel))!.Run!.Link);
    }

    [Fact]
    public async Task An_interview_from_a_set_marks_the_questions_of_their_test_and_copies_of_them()
    {
        var asked = await Publish((Choice, Options), (Choice, Options));
        var candidate = await Take("0");
        var copy = new FixedPart((await _team.Writes(Choice, Options)).Id) { CopyOf = asked[1].Question };
        var set = await _team.Publishes(new FixedPart((await _team.Writes("kind: open", Open)).Id), asked[0], copy);

        var started = await Get<LiveInterviews>()
            .Start(_team.Owner, _team.Id, set, new([_team.Owner]) { Candidate = candidate }, Cancel);

        var kit = await GetKit(_team.Owner, started.Succeeded());
        Assert.Equal([1, 2], kit!.Seen.Order());
        Assert.Empty(kit.Answers);
    }

    private async Task<List<FixedPart>> Publish(params (string Keys, string Body)[] questions)
    {
        _team = await TestTeam.Create(database);
        var parts = new List<FixedPart>();
        foreach (var (keys, body) in questions)
        {
            parts.Add(new FixedPart((await _team.Writes(keys, body)).Id));
        }

        _set = await _team.Publishes([.. parts]);
        _test = await _team.Assesses(_set);
        return parts;
    }

    private async Task<Guid> Take(params string[] answers)
    {
        var attempt = await Attempt.Start(database, (await _team.Invites(_test)).Key);
        foreach (var (index, answer) in answers.Index())
        {
            await attempt.Answers(index, answer);
        }

        await attempt.Submits();
        return attempt.Candidate;
    }

    private async Task<Guid> Start(Guid candidate, params Guid[] panel)
    {
        var request = new NewLiveInterview(panel is [] ? [_team.Owner] : panel) { Candidate = candidate };
        var started = await Get<LiveInterviews>().StartAboutTest(_team.Owner, _team.Id, request, Cancel);
        started.Succeeded();
        return started.Succeeded();
    }

    private Task<LiveInterviewKit?> GetKit(Guid user, Guid interview) =>
        Get<LiveInterviewKits>().GetForInterview(user, _team.Id, interview, Cancel);

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}

public sealed class TestInterviewsOnSqlite(SqliteWithoutBank fixture)
    : TestInterviewTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class TestInterviewsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : TestInterviewTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
