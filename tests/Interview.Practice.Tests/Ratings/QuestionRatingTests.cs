using Interview.Practice.Ratings;

namespace Interview.Practice.Tests.Ratings;

public sealed class QuestionRatingTests
{
    [Theory]
    [InlineData(1, .9)]
    [InlineData(2, .75)]
    [InlineData(3, .5)]
    [InlineData(4, .25)]
    [InlineData(5, .1)]
    public void A_newcomer_is_right_less_often_the_higher_the_level(int level, double chance)
    {
        // Use near-zero deviations, because uncertainty pulls the probability toward one half.
        var newcomer = Rating.Start with { Deviation = .001 };
        var question = QuestionRating.OfLevel(level) with { Deviation = .001 };

        Assert.Equal(chance, Glicko2.ChanceToBeRight(newcomer, question), 1e-6);
    }

    [Fact]
    public void The_learner_wins_what_the_question_loses()
    {
        var (question, learner) = (QuestionRating.OfLevel(3), new Rating(1500, 80, .06));

        var right = QuestionRating.AfterAnswer(learner, question, score: 1, daysAway: 0);
        var wrong = QuestionRating.AfterAnswer(learner, question, score: 0, daysAway: 0);

        Assert.True(right.Learner.Value > 1500 && right.Question.Value < 1500);
        Assert.True(wrong.Learner.Value < 1500 && wrong.Question.Value > 1500);
    }

    [Fact]
    public void No_single_answer_changes_a_question_by_more_than_a_quarter_of_a_level()
    {
        var (easy, next) = (QuestionRating.OfLevel(1), QuestionRating.OfLevel(2));
        var expert = new Rating(2500, 50, .06);

        var after = QuestionRating.AfterAnswer(expert, easy, score: 0, daysAway: 0).Question;

        Assert.Equal((next.Value - easy.Value) / 4, after.Value - easy.Value, 1e-9);
    }

    [Fact]
    public void Answers_find_out_how_hard_a_question_is_and_how_able_its_learner()
    {
        // Nine in ten learners rated 1500 miss a question that its author labeled easy.
        var question = QuestionRating.OfLevel(1);
        for (var i = 0; i < 500; i++)
        {
            var learner = new Rating(1500, 50, .06);
            question = QuestionRating.AfterAnswer(learner, question, i % 10 == 0 ? 1 : 0, daysAway: 0).Question;
        }

        Assert.Equal(QuestionRating.OfLevel(5).Value, question.Value, 40.0);
        Assert.InRange(question.Deviation, 10, 40);
    }

    [Fact]
    public void A_rating_keeps_up_with_a_learner_who_learns()
    {
        // A quarter of 1,000 answers are correct, then three quarters of the next 180 (three times the window).
        var (learner, question) = (Rating.Start, QuestionRating.OfLevel(3) with { Deviation = 1 });
        for (var i = 0; i < 1000; i++)
        {
            learner = QuestionRating.AfterAnswer(learner, question, i % 4 == 0 ? 1 : 0, daysAway: 0).Learner;
        }

        Assert.Equal(.25, Glicko2.ChanceToBeRight(learner, question), .06);
        for (var i = 0; i < 180; i++)
        {
            learner = QuestionRating.AfterAnswer(learner, question, i % 4 == 0 ? 0 : 1, daysAway: 0).Learner;
        }

        Assert.Equal(.75, Glicko2.ChanceToBeRight(learner, question), .06);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(6)]
    public void A_level_that_does_not_exist_is_refused(int level) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => QuestionRating.OfLevel(level));
}
