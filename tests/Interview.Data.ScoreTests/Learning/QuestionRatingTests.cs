using Interview.Data.Learning;
using Interview.Data.Tests.Databases;
using Interview.Practice.Ratings;
using Microsoft.Extensions.DependencyInjection;
using Learner = Interview.Data.Tests.Databases.Learner;

namespace Interview.Data.ScoreTests.Learning;

public abstract class QuestionRatingTests(Database database)
{
    [Fact]
    public async Task Questions_that_are_answered_wrong_prove_to_be_hard_and_a_second_rebuild_changes_nothing()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "0");
        await learner.Answers(1, "1");
        var (hard, easy, unmet) = (await learner.GetSession()).Items is var items
            ? (items[0].Question.Id, items[1].Question.Id, items[2].Question.Id)
            : default;

        Assert.True(await database.Ratings.Rebuild(Learner.Cancel) >= 2);
        Assert.Equal(0, await database.Ratings.Rebuild(Learner.Cancel));

        // Another node reads the ratings that this one computed.
        await using var another = await database.Start();
        var rating = await another.GetRequiredService<QuestionRatings>().Read(Learner.Cancel);
        Assert.True(rating(hard).Value > rating(unmet).Value);
        Assert.True(rating(easy).Value < rating(unmet).Value);
        Assert.Equal(QuestionRating.OfLevel(1), rating(unmet));
    }
}

public sealed class QuestionRatingsOnSqlite(SqliteDatabase database)
    : QuestionRatingTests(database), IClassFixture<SqliteDatabase>;

public sealed class QuestionRatingsOnPostgreSql(PostgreSqlDatabase database)
    : QuestionRatingTests(database), IClassFixture<PostgreSqlDatabase>;
