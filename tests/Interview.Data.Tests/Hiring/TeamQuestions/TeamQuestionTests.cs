using Interview.Data.Hiring;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.TeamQuestions;

public abstract class TeamQuestionTests(Database database)
{
    private TeamQuestionStore QuestionStore => database.TeamQuestions;

    [Fact]
    public async Task A_new_team_can_use_a_question_as_soon_as_it_is_saved()
    {
        var owner = await TestTeam.Account(database);
        var team = (await database.TeamStore.Create(owner, "Payments", Learner.Cancel)).Succeeded();
        var id = database.Own.NewIds().First();

        await QuestionStore.Save(owner, team, database.Own.Parse(id, $"{id}: Why?").Question!, Learner.Cancel);

        Assert.Equal(TeamQuestionState.Published, (await QuestionStore.Find(owner, team, id, Learner.Cancel))!.State);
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
        await Take(team, team.Curator, await Written(team), ReviewStep.SentToReview);
        await Written(team);
        Assert.IsType<TeamRefusal.ApprovalRequired>(
            (await QuestionStore.PublishWaiting(team.Curator, team.Id, Learner.Cancel)).Refusal);

        await database.TeamStore.RequireApproval(team.Owner, team.Id, isWanted: false, Learner.Cancel);

        Assert.IsType<TeamRefusal.StepNotAllowed>(
            (await Take(team, team.Reviewer, first, ReviewStep.Published)).Refusal);
        (await Take(team, team.Curator, first, ReviewStep.Published)).Succeeded();
        Assert.Equal(2, (await QuestionStore.PublishWaiting(team.Curator, team.Id, Learner.Cancel)).Succeeded());
        var teamQuestions = (await QuestionStore.ListForTeam(team.Owner, team.Id, Learner.Cancel))!;
        Assert.All(teamQuestions, teamQuestion => Assert.Equal(TeamQuestionState.Published, teamQuestion.State));
    }

    [Fact]
    public async Task A_second_person_publishes_what_somebody_wrote()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);

        (await Take(team, team.Curator, question, ReviewStep.SentToReview)).Succeeded();
        Assert.IsType<TeamRefusal.SelfApproval>(
            (await Take(team, team.Curator, question, ReviewStep.Published)).Refusal);
        Assert.IsType<Refusal.NotFound>((await Take(team, team.Viewer, question, ReviewStep.Published)).Refusal);
        (await Take(team, team.Reviewer, question, ReviewStep.Published)).Succeeded();

        var teamQuestion = (await QuestionStore.Find(team.Viewer, team.Id, question.Id, Learner.Cancel))!;
        Assert.Equal(TeamQuestionState.Published, teamQuestion.State);
        Assert.Equal(
            [ReviewStep.Written, ReviewStep.SentToReview, ReviewStep.Published],
            teamQuestion.Events.Select(other => other.Step).Order());
    }

    [Fact]
    public async Task A_new_text_is_a_draft_again_and_the_reviewed_one_can_be_read()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);
        await Take(team, team.Curator, question, ReviewStep.SentToReview);
        await Take(team, team.Reviewer, question, ReviewStep.Published);

        var changed = database.Own.Parse(question.Id, $"{question.Id}: Another text").Question!;
        (await QuestionStore.Save(team.Owner, team.Id, changed, Learner.Cancel)).Succeeded();

        Assert.IsType<TeamRefusal.EditConflict>(
            (await Take(team, team.Reviewer, question, ReviewStep.Commented, "I read the old text.")).Refusal);
        var teamQuestion = Assert.Single((await QuestionStore.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!);
        Assert.Equal((changed, TeamQuestionState.Draft), (teamQuestion.Question, teamQuestion.State));
        var texts = await database.Services.GetRequiredService<TeamQuestionHistories>()
            .ListTexts(team.Viewer, team.Id, question.Id, Learner.Cancel);
        Assert.Equal(question.Source, texts![question.ContentHash]);
    }

    [Fact]
    public async Task Reviewers_comment_and_send_back()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);

        Assert.IsType<TeamRefusal.CommentRequired>(
            (await Take(team, team.Reviewer, question, ReviewStep.Commented)).Refusal);
        (await Take(team, team.Reviewer, question, ReviewStep.Commented, "Can a refund be partial?")).Succeeded();
        Assert.IsType<TeamRefusal.StepNotAllowed>(
            (await Take(team, team.Reviewer, question, ReviewStep.SentBack)).Refusal);
        await Take(team, team.Curator, question, ReviewStep.SentToReview);
        (await Take(team, team.Reviewer, question, ReviewStep.SentBack, "Not yet.")).Succeeded();

        Assert.Equal(TeamQuestionState.Draft, (await QuestionStore.Find(
            team.Owner, team.Id, question.Id, Learner.Cancel))!.State);
    }

    [Fact]
    public async Task Learners_and_other_teams_do_not_meet_the_questions()
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        var question = await Written(team);

        Assert.Empty(await database.Own.ListForUser(team.Curator, Learner.Cancel));
        Assert.Null(await database.Own.Find(team.Curator, question.Id, Learner.Cancel));
        Assert.Null(await QuestionStore.Find(other.Owner, other.Id, question.Id, Learner.Cancel));
        Assert.IsType<Refusal.NotFound>(
            (await QuestionStore.Save(other.Owner, other.Id, question, Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task A_member_who_tried_a_question_and_deletes_their_account_leaves_its_text_to_the_team()
    {
        var team = await TestTeam.Create(database);
        var question = await Written(team);
        await Take(team, team.Curator, question, ReviewStep.SentToReview);
        var quiz = new Quiz(
            "set", "Senior", new RichText("", ""), TimeSpan.FromMinutes(5), [new QuizSection("1", "Core", [question])]);
        await database.Sessions.Start(team.Reviewer, quiz, QuizMode.Exam, asksConfidence: false, Learner.Cancel);

        await database.Data.Delete(team.Reviewer, Learner.Cancel);

        var texts = await database.Services.GetRequiredService<TeamQuestionHistories>()
            .ListTexts(team.Viewer, team.Id, question.Id, Learner.Cancel);
        Assert.Equal(question.Source, texts![question.ContentHash]);
    }

    private async Task<Question> Written(TestTeam team)
    {
        var id = database.Own.NewIds().First();
        var question = database.Own.Parse(id, $"{id}: What does a refund do?").Question!;
        (await QuestionStore.Save(team.Curator, team.Id, question, Learner.Cancel)).Succeeded();
        return question;
    }

    private Task<Result<Done>> Take(
        TestTeam team, Guid member, Question question, ReviewStep step, string comment = "") =>
        QuestionStore.ApplyStep(member, team.Id, question.Id, question.ContentHash, step, comment, Learner.Cancel);
}

public sealed class TeamQuestionsOnSqlite(SqliteDatabase database)
    : TeamQuestionTests(database), IClassFixture<SqliteDatabase>;

public sealed class TeamQuestionsOnPostgreSql(PostgreSqlDatabase database)
    : TeamQuestionTests(database), IClassFixture<PostgreSqlDatabase>;
