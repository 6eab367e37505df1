using Interview.Data.Sessions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Tests.Databases;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Teams.Items;

public abstract class TeamItemTests(Database database)
{
    private TeamItems Items => database.TeamItems;

    [Fact]
    public async Task A_new_team_can_use_a_question_as_soon_as_it_is_saved()
    {
        var owner = await TestTeam.Account(database);
        var team = (await database.TeamStore.Create(owner, "Payments", Learner.Cancel)).Value;
        var id = database.Own.NewIds().First();

        await Items.Save(owner, team, database.Own.Parse(id, $"{id}: Why?").Question!, Learner.Cancel);

        Assert.Equal(ItemState.Published, (await Items.Find(owner, team, id, Learner.Cancel))!.State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task One_switch_sets_approval_for_questions_and_sets(bool isOn)
    {
        var team = await TestTeam.Create(database);

        await database.TeamStore.RequireApproval(team.Owner, team.Id, isOn, Learner.Cancel);

        var found = (await database.TeamStore.Find(team.Owner, team.Id, Learner.Cancel))!;
        Assert.Equal((isOn, isOn), (found.ReviewsQuestions, found.ReviewsSets));
    }

    [Fact]
    public async Task Authors_publish_waiting_questions_only_after_approval_is_turned_off()
    {
        var team = await TestTeam.Create(database);
        var first = await Written(team);
        await Take(team, team.Curator, await Written(team), ItemStep.SentToReview);
        await Written(team);
        Assert.Equal(
            TeamOutcome.ApprovalRequired, (await Items.PublishWaiting(team.Curator, team.Id, Learner.Cancel)).Outcome);

        await database.TeamStore.RequireApproval(team.Owner, team.Id, isWanted: false, Learner.Cancel);

        Assert.Equal(TeamOutcome.StepNotAllowed, await Take(team, team.Reviewer, first, ItemStep.Published));
        Assert.Equal(TeamOutcome.Succeeded, await Take(team, team.Curator, first, ItemStep.Published));
        Assert.Equal(2, (await Items.PublishWaiting(team.Curator, team.Id, Learner.Cancel)).Value);
        var items = (await Items.ListForTeam(team.Owner, team.Id, Learner.Cancel))!;
        Assert.All(items, item => Assert.Equal(ItemState.Published, item.State));
    }

    [Fact]
    public async Task A_second_person_publishes_what_somebody_wrote()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);

        Assert.Equal(TeamOutcome.Succeeded, await Take(team, team.Curator, question, ItemStep.SentToReview));
        Assert.Equal(TeamOutcome.SelfApproval, await Take(team, team.Curator, question, ItemStep.Published));
        Assert.Equal(TeamOutcome.NotFound, await Take(team, team.Viewer, question, ItemStep.Published));
        Assert.Equal(TeamOutcome.Succeeded, await Take(team, team.Reviewer, question, ItemStep.Published));

        var item = (await Items.Find(team.Viewer, team.Id, question.Id, Learner.Cancel))!;
        Assert.Equal(ItemState.Published, item.State);
        Assert.Equal(
            [ItemStep.Written, ItemStep.SentToReview, ItemStep.Published],
            item.Events.Select(other => other.Step).Order());
    }

    [Fact]
    public async Task A_new_text_is_a_draft_again_and_the_reviewed_one_can_be_read()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);
        await Take(team, team.Curator, question, ItemStep.SentToReview);
        await Take(team, team.Reviewer, question, ItemStep.Published);

        var changed = database.Own.Parse(question.Id, $"{question.Id}: Another text").Question!;
        Assert.Equal(TeamOutcome.Succeeded, await Items.Save(team.Owner, team.Id, changed, Learner.Cancel));

        Assert.Equal(
            TeamOutcome.EditConflict,
            await Take(team, team.Reviewer, question, ItemStep.Commented, "I read the old text."));
        var item = Assert.Single((await Items.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!);
        Assert.Equal((changed, ItemState.Draft), (item.Question, item.State));
        var texts = await database.Services.GetRequiredService<ItemHistories>()
            .ListTexts(team.Viewer, team.Id, question.Id, Learner.Cancel);
        Assert.Equal(question.Source, texts![question.ContentHash]);
    }

    [Fact]
    public async Task Reviewers_comment_and_send_back()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);

        Assert.Equal(TeamOutcome.CommentRequired, await Take(team, team.Reviewer, question, ItemStep.Commented));
        Assert.Equal(
            TeamOutcome.Succeeded,
            await Take(team, team.Reviewer, question, ItemStep.Commented, "Can a refund be partial?"));
        Assert.Equal(TeamOutcome.StepNotAllowed, await Take(team, team.Reviewer, question, ItemStep.SentBack));
        await Take(team, team.Curator, question, ItemStep.SentToReview);
        Assert.Equal(TeamOutcome.Succeeded, await Take(team, team.Reviewer, question, ItemStep.SentBack, "Not yet."));

        Assert.Equal(ItemState.Draft, (await Items.Find(team.Owner, team.Id, question.Id, Learner.Cancel))!.State);
    }

    [Fact]
    public async Task Learners_and_other_teams_do_not_meet_the_questions()
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        var question = await Written(team);

        Assert.Empty(await database.Own.ListForUser(team.Curator, Learner.Cancel));
        Assert.Null(await database.Own.Find(team.Curator, question.Id, Learner.Cancel));
        Assert.Null(await Items.Find(other.Owner, other.Id, question.Id, Learner.Cancel));
        Assert.Equal(TeamOutcome.NotFound, await Items.Save(other.Owner, other.Id, question, Learner.Cancel));
    }

    [Fact]
    public async Task A_member_who_tried_a_question_and_deletes_their_account_leaves_its_text_to_the_team()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);
        await Take(team, team.Curator, question, ItemStep.SentToReview);
        var quiz = new Quiz(
            "set", "Senior", new RichText("", ""), TimeSpan.FromMinutes(5), [new QuizSection("1", "Core", [question])]);
        await database.Sessions.Start(team.Reviewer, quiz, QuizMode.Exam, asksConfidence: false, Learner.Cancel);

        await database.Data.Delete(team.Reviewer, Learner.Cancel);

        var texts = await database.Services.GetRequiredService<ItemHistories>()
            .ListTexts(team.Viewer, team.Id, question.Id, Learner.Cancel);
        Assert.Equal(question.Source, texts![question.ContentHash]);
    }

    private async Task<Question> Written(TestTeam team)
    {
        var id = database.Own.NewIds().First();
        var question = database.Own.Parse(id, $"{id}: What does a refund do?").Question!;
        Assert.Equal(TeamOutcome.Succeeded, await Items.Save(team.Curator, team.Id, question, Learner.Cancel));
        return question;
    }

    private Task<TeamOutcome> Take(TestTeam team, Guid member, Question question, ItemStep step, string comment = "") =>
        Items.ApplyStep(member, team.Id, question.Id, question.ContentHash, step, comment, Learner.Cancel);
}

public sealed class TeamItemsOnSqlite(SqliteDatabase database)
    : TeamItemTests(database), IClassFixture<SqliteDatabase>;

public sealed class TeamItemsOnPostgreSql(PostgreSqlDatabase database)
    : TeamItemTests(database), IClassFixture<PostgreSqlDatabase>;
