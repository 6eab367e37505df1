using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Tests.Startup;
using Interview.Data.Upgrades;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Reports;

public abstract class CorrectionTests(Database database)
{
    private const string Choice = "kind: single-choice";
    private const string Asked = "Which one elects?\n\n- [x] Raft\n- [ ] FTP\n- [ ] DNS";
    private const string Swapped = "Which one elects?\n\n- [ ] FTP\n- [x] **Raft**\n- [ ] DNS";
    private const string OtherKey = "Which one elects?\n\n- [x] FTP\n- [ ] Raft\n- [ ] DNS";
    private const string Table = "Which port?\n\n| Service | Port |\n|---|---|\n";
    private const string Fixes = "kind: fix\nscenario: lease-and-fence?pause=15\nkeeps: [tokens-in-order]\nfixes:\n";
    private const string Renew = "  - { set: \"renewal=on\", label: Renew }\n";
    private const string Fence = "  - { set: \"fencing=on\", label: Fence }\n";

    [Fact]
    public async Task An_edit_alone_leaves_the_published_points_topic_and_key()
    {
        var team = await TestTeam.Create(database);
        var question = await team.Writes($"{Choice}\npoints: 3\nteam-topic: CI/CD", Asked);
        await team.Writes($"{Choice}\npoints: 7\nteam-topic: Drawn", Asked);
        var assessment = await team.Assesses(
            await team.Publishes(new FixedPart(question.Id), new DrawnPart(1, "consensus", 3, 3)));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);

        await team.Writes($"{Choice}\npoints: 9", OtherKey, question.Id);
        await attempt.Answers(0, "0");
        await attempt.Submits();

        var result = await database.Services.GetRequiredService<CandidateResults>()
            .Find(team.Owner, team.Id, assessment, attempt.Candidate, Learner.Cancel);
        Assert.Equal((3, 4), (result!.Candidate.Points, result.Candidate.Highest));
        Assert.Equal([new TopicPoints("CI/CD", 3, 3), new TopicPoints("Drawn", 0, 1)], result.Topics);
    }

    [Theory]
    [InlineData(Choice, Asked, Swapped, "0", "1")]
    [InlineData(Choice, Asked, "Which one?\n\n- [ ] SMTP\n- [ ] DNS\n- [ ] FTP\n- [x] Raft", "0", "3")]
    [InlineData(
        "kind: multiple-choice",
        "Which?\n\n- [x] Raft\n- [x] Paxos\n- [ ] FTP",
        "Which?\n\n- [ ] FTP\n- [x] Paxos\n- [x] Raft",
        "0,1",
        "1,2")]
    [InlineData(
        "kind: order",
        "Order them.\n\n1. Vote\n2. Lead\n3. Time out",
        "Order them.\n\n1. Time out\n2. Vote\n3. Lead",
        "2,3,1",
        "1,2,3")]
    [InlineData(
        "kind: match",
        Table + "| DNS | 53 |\n| SSH | 22 |\n| HTTP | 80 |",
        Table + "| SSH | 22 |\n| HTTP | 22 |\n| DNS | 53 |\n| | 80 |",
        "0,1,1",
        "0,0,1")]
    [InlineData(
        "kind: cloze",
        "It is a fact that a {{leader}} sends heartbeats to all. All know that a {{follower}} only ever answers them.",
        "All know that a {{follower}} only ever answers them. It is a fact that a {{leader}} sends heartbeats to all.",
        "leader|follower",
        "follower|leader")]
    public async Task An_answer_follows_the_text_of_its_parts_and_not_their_places(
        string kind, string asked, string corrected, string answer, string carried)
    {
        var round = await Round.Create(database, kind, asked, answer);

        var request = await round.Confirms(await round.Corrects(kind, corrected));
        (await round.Applies(request)).Succeeded();

        var item = await round.Item(0);
        Assert.Equal((answer, carried, 1), (item.Response, item.Scoring.Result.Response, item.Score));
    }

    [Fact]
    public async Task Fixes_follow_their_labels()
    {
        var round = await Round.Create(database, $"{Fixes}{Renew}{Fence}".TrimEnd(), "Fix it.", "1");

        var request = await round.Confirms(await round.Corrects($"{Fixes}{Fence}{Renew}".TrimEnd(), "Fix it."));
        (await round.Applies(request)).Succeeded();

        var item = await round.Item(0);
        Assert.Equal(("1", "0", 1), (item.Response, item.Scoring.Result.Response, item.Score));
    }

    [Fact]
    public async Task A_question_that_varies_keeps_the_numbers_that_each_candidate_got()
    {
        const string Keys = "kind: numeric\nanswer: \"{n}\"\nvary:\n  n: ";
        var round = await Round.Create(database, $"{Keys}[1, 2, 3]", "What is {n}?", "1", "2", "3");

        var preview = await round.Previews(await round.Corrects($"{Keys}[4, 3, 1, 2, 5]", "What is {n}?"));

        Assert.Empty(preview.Changes);
        Assert.Empty(preview.Kept);
    }

    [Fact]
    public async Task A_correction_shows_whose_score_changes_reopens_their_decisions_and_is_undone_exactly()
    {
        var round = await Round.Create(database, Choice, Asked, "0", "1", "2");
        await round.Decides(Decision.Advance, Decision.Open, Decision.Decline);
        var request = await round.Corrects(Choice, OtherKey);

        var preview = await round.Previews(request);
        Assert.Equal(
            [("Raft", 1, 0, Decision.Advance), ("FTP", 0, 1, Decision.Open)],
            preview.Changes.Select(change => (change.Answer, (int)change.Before, (int)change.After, change.Decision)));
        Assert.IsType<TeamRefusal.InvalidCorrectionReason>((await round.Applies(request, reason: " ")).Refusal);
        Assert.Equal("1 Advance, 0 Open, 0 Decline", await round.Overview());

        (await round.Applies(request)).Succeeded();
        Assert.IsType<TeamRefusal.InvalidCorrection>((await round.Applies(request)).Refusal);
        Assert.Equal("0 Open, 1 Open, 0 Decline", await round.Overview());
        Assert.Equal(TeamAction.CorrectedQuestion, await round.LastAction());

        await round.Decides(Decision.Open, Decision.Advance);
        (await round.Undoes(1)).Succeeded();
        Assert.IsType<TeamRefusal.NotLatestCorrection>((await round.Undoes(1)).Refusal);
        Assert.Equal("1 Advance, 0 Open, 0 Decline", await round.Overview());
        Assert.Equal(TeamAction.UndidCorrection, await round.LastAction());
    }

    [Fact]
    public async Task The_first_text_can_come_back_and_undo_goes_one_correction_back()
    {
        var round = await Round.Create(database, Choice, Asked, "0");
        await round.Applies(await round.Corrects(Choice, OtherKey));

        (await round.Applies(await round.Corrects(Choice, Asked))).Succeeded();
        Assert.Equal("1 Open", await round.Overview());
        Assert.IsType<TeamRefusal.NotLatestCorrection>((await round.Undoes(1)).Refusal);
        (await round.Undoes(2)).Succeeded();
        Assert.Equal("0 Open", await round.Overview());
    }

    [Fact]
    public async Task A_reworded_option_is_asked_about_and_unless_it_is_the_same_its_answers_keep_their_score()
    {
        var round = await Round.Create(database, Choice, Asked, "0", "1");
        var request = await round.Corrects(Choice, "Which one?\n\n- [x] FTP\n- [ ] DNS\n- [ ] The Raft protocol");

        var suggested = Assert.Single((await round.Previews(request)).EarlierTexts);
        var removed = suggested.Choice with { Pairs = new Dictionary<int, int>() };
        var confirmed = await round.Confirms(request with { Choices = [removed] });
        var other = await round.Previews(confirmed);
        var same = await round.Previews(await round.Confirms(request));
        await round.Applies(confirmed);

        var reworded = Assert.Single(suggested.Reworded);
        Assert.Equal(("Raft", "The Raft protocol"), (reworded.Part.Text, reworded.Choices.Single().Text));
        Assert.Equal(("Raft", "FTP"), (other.Kept.Single().Answer, other.Changes.Single().Answer));
        Assert.Equal(["Raft", "FTP"], same.Changes.Select(change => change.Answer));
        Assert.Equal("1 Open, 1 Open", await round.Overview());
        Assert.Equal([0.5, 0, 0], (await round.Report()).Options.Select(option => option.Share));
    }

    [Fact]
    public async Task The_pick_of_a_deleted_candidate_stays_with_its_text()
    {
        var round = await Round.Create(database, Choice, Asked, "0");
        await round.Applies(await round.Corrects(Choice, OtherKey));

        await database.CandidateData.Delete(round.Team.Owner, round.Team.Id, round.Candidates[0], Learner.Cancel);

        Assert.Equal("Raft", (await round.Report()).Options.Single(option => option.Share > 0).Option.Text.Plain);
        await round.Undoes(1);
        Assert.Equal(100, (await round.Report()).Statistics.Facility);
    }

    [Fact]
    public async Task Scores_that_an_earlier_version_matched_by_place_change_once_the_team_agrees()
    {
        var round = await Round.Create(database, Choice, Asked, "0");
        var request = await round.Corrects(Choice, Swapped);
        await round.Applies(await round.Confirms(request));
        await using var db = database.Context();
        await db.Corrections.Where(row => row.AssessmentId == round.Assessment)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Entries, (string?)null), Learner.Cancel);
        await database.RunUpgradeStep<Step09Corrections>();

        Assert.Equal(("0 Open", 1), (await round.Overview(), (await round.Report()).Misscored));
        (await round.Applies(request)).Succeeded();
        Assert.Equal(("1 Open", 0), (await round.Overview(), (await round.Report()).Misscored));
        (await round.Undoes(2)).Succeeded();
        Assert.Equal("0 Open", await round.Overview());
    }

    [Fact]
    public async Task A_number_that_an_earlier_version_misread_counts_once_the_team_agrees()
    {
        var round = await Round.Create(database, MisreadAnswerTests.Number, "How many pages?", "2", "3");
        await MisreadAnswerTests.Upgrade(database, round.Question);
        await round.AddAttempt("2");
        var request = new CorrectionRequest(round.Question.ContentHash, round.Question.ContentHash);

        Assert.Equal(("0 Open, 0 Open, 0 Open", 1), (await round.Overview(), (await round.Report()).Misscored));
        var change = Assert.Single((await round.Previews(request)).Changes);
        Assert.Equal(("2", "2,000"), (change.Answer, change.Meant));
        (await round.Applies(request)).Succeeded();
        Assert.Equal(("1 Open, 0 Open, 0 Open", 0), (await round.Overview(), (await round.Report()).Misscored));
    }

    /// <summary>An assessment with one question, and a candidate for each answer.</summary>
    private sealed record Round(TestTeam Team, Guid Assessment, Question Question)
    {
        public List<Guid> Candidates { get; } = [];

        private Database Database => Team.Database;

        public static async Task<Round> Create(Database database, string keys, string body, params string[] answers)
        {
            var team = await TestTeam.Create(database);
            var question = await team.Writes(keys, body);
            var set = await team.Publishes(new FixedPart(question.Id));
            var round = new Round(team, await team.Assesses(set), question);
            foreach (var answer in answers)
            {
                await round.AddAttempt(answer);
            }

            return round;
        }

        public async Task AddAttempt(string answer)
        {
            var attempt = await Attempt.Start(Database, (await Team.Invites(Assessment)).Key);
            await attempt.Answers(0, answer);
            await attempt.Submits();
            Candidates.Add(attempt.Candidate);
        }

        /// <summary>
        /// Records a decision for each candidate in order. <see cref="Decision.Open"/> skips a candidate.
        /// </summary>
        public async Task Decides(params Decision[] decisions)
        {
            foreach (var (candidate, decision) in Candidates.Zip(decisions).Where(item => item.Second != Decision.Open))
            {
                await Database.Services.GetRequiredService<CandidateDecisions>()
                    .Decide(Team.Owner, Team.Id, candidate, decision, "Why", Later());
            }
        }

        public async Task<CorrectionRequest> Corrects(string keys, string body) =>
            new(Question.ContentHash, (await Team.Writes(keys, body, Question.Id)).ContentHash);

        public Task<CorrectionRequest> Confirms(CorrectionRequest request) => Team.Confirms(Assessment, request);

        public async Task<CorrectionPreview> Previews(CorrectionRequest request) =>
            (await Database.Corrections.Preview(Team.Curator, Team.Id, Assessment, request, Learner.Cancel))!;

        public Task<Result<Done>> Applies(CorrectionRequest request, string reason = "The key was wrong") =>
            Database.Corrections.Apply(Team.Curator, Team.Id, Assessment, request, reason, Later());

        public Task<Result<Done>> Undoes(int number) =>
            Database.Corrections.Undo(Team.Curator, Team.Id, Assessment, Question.ContentHash, number, Later());

        public async Task<AttemptItem> Item(int candidate) =>
            (await Database.TeamReports.GetReport(
                Team.Viewer, Team.Id, Candidates[candidate], Learner.Cancel))!.Items[0];

        public async Task<ItemReport> Report() =>
            (await Database.TeamReports.GetStatistics(Team.Viewer, Team.Id, Assessment, Learner.Cancel))!.Items[0];

        public async Task<string> Overview() => string.Join(
            ", ",
            (await Database.TeamReports.GetRanking(Team.Viewer, Team.Id, Assessment, Learner.Cancel))!
                .OrderBy(candidate => candidate.Number)
                .Select(candidate => $"{(int)candidate.Points} {candidate.Decision}"));

        public async Task<TeamAction> LastAction() =>
            (await Database.Audit.ListPage(Team.Owner, Team.Id, 1, 1, Learner.Cancel))![0].Action;

        /// <summary>Advances the clock, because IDs are time-ordered, and returns the cancellation token.</summary>
        private CancellationToken Later()
        {
            Database.Clock.Advance(TimeSpan.FromSeconds(1));
            return Learner.Cancel;
        }
    }
}

public sealed class CorrectionsOnSqlite(SqliteWithoutBank fixture)
    : CorrectionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class CorrectionsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : CorrectionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
