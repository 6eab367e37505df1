using Interview.Data.Hiring;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Sets.Updating;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Sets;

public abstract class CuratingTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task A_duplicate_has_the_questions_but_no_test_so_it_can_be_deleted()
    {
        var test = await OpenTest.Create(database);
        var (user, team, lifecycle) = (test.Team.Curator, test.Team.Id, test.Get<SetLifecycle>());

        var copy = (await lifecycle.Duplicate(user, team, test.Set, Cancel)).Succeeded();

        Assert.Equal([test.First.Question, test.Second.Question], await Draw(test with { Set = copy }));
        Assert.IsType<TeamRefusal.SetInUse>((await lifecycle.Delete(user, team, test.Set, Cancel)).Refusal);
        (await lifecycle.Delete(user, team, copy, Cancel)).Succeeded();
        Assert.Equal([test.First.Question, test.Second.Question], await Draw(test));
    }

    [Fact]
    public async Task An_earlier_text_can_be_restored_and_so_can_the_one_that_it_replaced()
    {
        var test = await OpenTest.Create(database);
        var (user, team, histories) = (test.Team.Curator, test.Team.Id, test.Get<TeamQuestionHistories>());
        var second = await test.Edit(OpenTest.Fixed);
        var third = await test.Edit("Which one?\n\n- [x] Zab\n- [ ] FTP");

        var stale = await histories.Restore(user, team, third.Id, "an older text", second.ContentHash, Cancel);
        var restored = await histories.Restore(user, team, third.Id, third.Source, second.ContentHash, Cancel);

        var teamQuestion = await test.FindItem();
        Assert.IsType<TeamRefusal.EditConflict>(stale.Refusal);
        restored.Succeeded();
        Assert.Equal((second.Source, TeamQuestionState.Draft), (teamQuestion.LatestSource, teamQuestion.State));
        Assert.Equal(third.Source, (await histories.ListTexts(user, team, third.Id, Cancel))![third.ContentHash]);
        Assert.IsType<Refusal.NotFound>(
            (await histories.Restore(user, team, test.Second.Question, "", second.ContentHash, Cancel)).Refusal);
    }

    [Theory]
    [InlineData("Which one elcts?\n\n- [x] Rafft\n- [ ] FTP\n\n## Why\n\nBy votes.", false, false)]
    [InlineData("What is a variable?\n\n- [x] Rafft\n- [ ] FTP", false, true)]
    [InlineData("Which 2 elect?\n\n- [x] Rafft\n- [ ] FTP", true, false)]
    [InlineData("Which one elcts?\n\n- [x] Rafft\n- [ ] FTP\n- [ ] DNS", true, false)]
    public async Task An_interview_before_an_edit_is_ranked_as_a_test_would_be(string body, bool isApart, bool hasNote)
    {
        var test = await OpenTest.Create(database);
        await Interview("Earlier", Recommendation.StrongYes);
        await test.Edit(body);
        await Interview("Later", Recommendation.No);

        var list = await test.Team.ListCandidates(test.Team.Owner, new() { Set = test.Set });

        var earlier = (InterviewStage)list.Rows.Single(row => row.Main.Name == "Earlier").Main;
        Assert.Equal((isApart, hasNote), (earlier.QuestionsChangedAt is not null, earlier.HasEarlierWording));
        Assert.Equal(isApart ? "Later" : "Earlier", list.Rows[0].Main.Name);

        async Task Interview(string name, Recommendation recommendation)
        {
            var (user, team) = (test.Team.Curator, test.Team.Id);
            var id = await test.Get<LiveInterviews>().Start(user, team, test.Set, new([user]) { Name = name }, Cancel);
            await test.Get<Scorecards>()
                .Submit(user, team, id.Succeeded(), new([new([0]), new([0])], recommendation, ""), Cancel);
        }
    }

    [Fact]
    public async Task Only_one_of_two_simultaneous_edits_is_saved()
    {
        var test = await OpenTest.Create(database);
        var question = await test.Edit(OpenTest.Fixed);

        var results = await Task.WhenAll(Save("Paxos"), Save("Zab"));

        Assert.Single(results, result => result is Done);
        Assert.Single(results, result => result is TeamRefusal.EditConflict);

        Task<Result<Done>> Save(string option)
        {
            var text = question.Source.Replace("Raft", option, StringComparison.Ordinal);
            var edited = database.Own.Parse(question.Id, text).Question!;
            var edit = new AutosaveEdit(question.Source, edited, DateTimeOffset.MinValue);
            return test.Get<TeamQuestionAutosave>().Save(test.Team.Curator, test.Team.Id, edit, Cancel);
        }
    }

    [Fact]
    public async Task A_draw_takes_the_teams_own_topic()
    {
        var test = await OpenTest.Create(database);
        var refunds = await test.Team.Writes($"{OpenTest.Choice}\nteam-topic: Refunds", OpenTest.Fixed);

        await test.SetRows(new DrawnPart(1, "refunds", From: 1, To: 5) { UsesTeamPool = true });

        Assert.Equal([refunds.Id], await Draw(test));
    }

    private async Task<IEnumerable<string>> Draw(OpenTest test) =>
        (await database.Sets.Draw(test.Team.Curator, test.Team.Id, test.Set, Cancel))![0].Questions
        .Select(question => question.Id);
}

public sealed class CuratingOnSqlite(SqliteWithoutBank fixture)
    : CuratingTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class CuratingOnPostgreSql(PostgreSqlWithoutBank fixture)
    : CuratingTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
