using Interview.Data.Crash;
using Interview.Data.Tests.Databases;

namespace Interview.Data.QuickTests.Sessions;

public abstract class BestScoreTests(Database database)
{
    [Fact]
    public async Task The_best_of_all_tries_counts_and_only_the_learners_own()
    {
        var (user, other) = (
            await database.Visitors.Create(Learner.Cancel), await database.Visitors.Create(Learner.Cancel));
        var (one, two) = (SelfGraded.Ask("best/one"), SelfGraded.Ask("best/two"));
        foreach (var score in new[] { "0.25", "0.5", "0" })
        {
            await database.Cards.Answer(user, one, score, null, Learner.Cancel);
        }

        await database.Cards.Answer(other, two, "1", null, Learner.Cancel);

        var best = await GetBestScores(user);

        Assert.Equal(new Dictionary<string, double> { [one.Id] = 0.5 }, best);
    }

    [Fact]
    public async Task A_question_is_met_once_anybody_has_answered_it()
    {
        var (one, two) = (SelfGraded.Ask("met/one"), SelfGraded.Ask("met/two"));
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.Cards.Answer(user, one, "1", null, Learner.Cancel);

        Assert.Equal([two], await database.Met.ListUnseen([one, two], Learner.Cancel));
    }

    [Fact]
    public async Task A_running_exam_tells_nothing_and_a_finished_one_counts()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");
        var id = (await learner.GetSession()).Items[0].Question.Id;

        Assert.Empty(await GetBestScores(learner.User));

        await learner.Finishes();

        Assert.Equal(1, (await GetBestScores(learner.User))[id]);
    }

    [Fact]
    public async Task A_practice_counts_at_once()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "0.5");
        var id = (await learner.GetSession()).Items[0].Question.Id;

        Assert.Equal(0.5, (await GetBestScores(learner.User))[id]);
    }

    private async Task<Dictionary<string, double>> GetBestScores(Guid user)
    {
        var skills = await database.Skills.GetForUser(await database.States.Get(user), Learner.Cancel);
        return skills.ToDictionary(skill => skill.Key, skill => skill.Value.BestScore, StringComparer.Ordinal);
    }
}

public sealed class BestScoresOnSqlite(SqliteDatabase database)
    : BestScoreTests(database), IClassFixture<SqliteDatabase>;

public sealed class BestScoresOnPostgreSql(PostgreSqlDatabase database)
    : BestScoreTests(database), IClassFixture<PostgreSqlDatabase>;
