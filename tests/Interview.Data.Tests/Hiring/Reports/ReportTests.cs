using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Reports;

public abstract class ReportTests
{
    private const string Choice =
        """
        Which system elects a leader?

        - [x] Raft
        - [ ] FTP
        - [ ] DNS
        """;

    private const string Words =
        """
        How does it elect one?

        ## Model answer

        By votes.

        ## Rubric

        - Names terms.
        - Names votes.
        - Names the majority.
        - Names timeouts.
        """;

    [Fact]
    public async Task Reviewers_see_neither_name_nor_marks_until_theirs_are_in()
    {
        await using var database = await Open();
        var team = await TestTeam.Create(database);
        var assessment = await team.Assesses(await team.Publishes(
            new FixedPart(await Ask(team, "single-choice", Choice)), new FixedPart(await Ask(team, "open", Words))));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "0");
        await attempt.Answers(1, OpenQuestion.Submission("0,1,2,3", "By votes of the majority."));
        await attempt.Submits();

        Assert.IsType<TeamRefusal.InvalidGrades>((await Mark(team, team.Owner, attempt, 4)).Refusal);
        (await Mark(team, team.Owner, attempt, 0, 1, 2)).Succeeded();
        var before = await Report(team, team.Reviewer, attempt);
        var links = database.Services.GetRequiredService<ReportLinks>();
        var link = (await links.Share(team.Owner, team.Id, assessment, 1, Learner.Cancel)).Succeeded();
        var shared = (await links.Open(link, team.Reviewer, Learner.Cancel))!.Ranking.Single();
        var outside = (await links.Open(link, reader: null, Learner.Cancel))!.Ranking.Single();
        (await Mark(team, team.Reviewer, attempt, 1)).Succeeded();
        var after = await Report(team, team.Reviewer, attempt);

        Assert.Null(before.Candidate.Name);
        Assert.Equal((1.0, true), (before.Candidate.Points, before.CanGrade));
        Assert.Empty(before.Reviews);
        Assert.Equal((null, 1.0), (shared.Name, shared.Points));
        Assert.Equal((null, 1.0), (outside.Name, outside.Points));
        Assert.Equal(("Some Name", 1.5, false), (after.Candidate.Name, after.Candidate.Points, after.CanGrade));
        Assert.Equal(2, after.Reviews.Length);
    }

    [Fact]
    public async Task The_averages_tell_a_reviewer_nothing_about_marks_of_others_before_their_own()
    {
        await using var database = await Open();
        var team = await TestTeam.Create(database);
        var assessment = await team.Assesses(await team.Publishes(
            new FixedPart(await Ask(team, "single-choice", Choice)), new FixedPart(await Ask(team, "open", Words))));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(1, OpenQuestion.Submission("", "By votes of the majority."));
        await attempt.Submits();
        await Mark(team, team.Owner, attempt, 0, 1, 2);

        var before = await Facility(team.Reviewer);
        var viewer = await Facility(team.Viewer);
        await Mark(team, team.Reviewer, attempt, 1);
        var after = await Facility(team.Reviewer);

        Assert.Equal((null, 75, 50), (before, viewer, after));

        async Task<double?> Facility(Guid member) =>
            (await database.TeamReports.GetStatistics(member, team.Id, assessment, Learner.Cancel))!
                .Items.Single(item => item.Question is OpenQuestion).Statistics.Facility;
    }

    [Fact]
    public async Task The_best_come_first_and_a_key_that_the_best_contradict_comes_to_the_top()
    {
        await using var database = await Open();
        var team = await TestTeam.Create(database);
        var good = await Ask(team, "single-choice", Choice);
        var bad = await Ask(team, "single-choice", Choice.Replace("elects", "chooses", StringComparison.Ordinal));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(good), new FixedPart(bad)));
        for (var person = 0; person < 12; person++)
        {
            // The first six know the good question, and pick the same wrong option in the bad one.
            var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
            await attempt.Answers(0, person < 6 ? "0" : "1");
            await attempt.Answers(1, person < 6 ? "2" : "0");
            await attempt.Submits();
        }

        var ranking = (await database.TeamReports.GetRanking(team.Viewer, team.Id, assessment, Learner.Cancel))!;
        var statistics = (await database.TeamReports.GetStatistics(team.Viewer, team.Id, assessment, Learner.Cancel))!;

        Assert.Equal(Enumerable.Range(1, 12), ranking.Select(candidate => candidate.Number));
        Assert.All(ranking, candidate =>
            Assert.InRange(candidate.Points, candidate.LikelyPoints!.Value.Low, candidate.LikelyPoints.Value.High));
        Assert.Equal("DNS", statistics.Items.Single(item => item.Question.Id == bad).CommonMistake?.Text.Plain);
        Assert.All(statistics.Items, item => Assert.Equal(12, item.Statistics.Count));
        Assert.Equal([0.5, 0.5, 0], statistics.Items
            .Single(item => item.Question.Id == good).Options.Select(option => option.Share));
    }

    [Fact]
    public async Task A_deleted_candidate_leaves_marks_without_name_time_or_words()
    {
        await using var database = await Open();
        var team = await TestTeam.Create(database);
        var assessment = await team.Assesses(await team.Publishes(
            new FixedPart(await Ask(team, "single-choice", Choice)), new FixedPart(await Ask(team, "open", Words))));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "0");
        await attempt.Answers(1, OpenQuestion.Submission("", "My name is in here."));
        await attempt.Submits();
        await Mark(team, team.Owner, attempt, 0, 1);

        database.Clock.Advance(TimeSpan.FromDays(89));
        Assert.Equal(0, await database.CandidateData.DeleteDue(Learner.Cancel));
        database.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(1, await database.CandidateData.DeleteDue(Learner.Cancel));

        Assert.Empty((await database.TeamReports.GetRanking(team.Owner, team.Id, assessment, Learner.Cancel))!);
        var statistics = (await database.TeamReports.GetStatistics(team.Owner, team.Id, assessment, Learner.Cancel))!;
        Assert.Equal([50, 100], statistics.Items.Select(item => item.Statistics.Facility!.Value).Order());
        await using var db = database.Context();
        Assert.All(
            await StoredRows.Read(db, Learner.Cancel),
            row => Assert.DoesNotContain("My name", row, StringComparison.Ordinal));
    }

    private protected abstract Task<Database> Open();

    /// <summary>Writes a question that a second person publishes.</summary>
    private static async Task<string> Ask(TestTeam team, string kind, string body) =>
        (await team.Writes($"kind: {kind}", body)).Id;

    private static Task<Result<Done>> Mark(TestTeam team, Guid member, Attempt attempt, params int[] found) =>
        team.Grades(member, attempt.Candidate, new RubricGrade(1, [.. found]));

    private static async Task<CandidateReport> Report(TestTeam team, Guid member, Attempt attempt) =>
        (await team.Database.TeamReports.GetReport(member, team.Id, attempt.Candidate, Learner.Cancel))!;
}

public sealed class ReportsOnSqlite : ReportTests
{
    private protected override async Task<Database> Open()
    {
        var database = new SqliteDatabase { Questions = DataFormat.NoQuestions() };
        await database.InitializeAsync();
        return database;
    }
}

public sealed class ReportsOnPostgreSql(OwnServer server) : ReportTests
{
    private protected override async Task<Database> Open()
    {
        var database = new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() };
        await database.InitializeAsync();
        return database;
    }
}
