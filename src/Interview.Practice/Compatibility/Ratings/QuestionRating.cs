using System.ComponentModel;

namespace Interview.Practice.Ratings;

/// <summary>
/// Rates learners and questions against each other: an answer is a game that one of the two wins. Superseded by the
/// app's <c>TopicEstimates</c>, which isn't public.
/// </summary>
/// <remarks>Only first attempts count, because retries benefit from feedback.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class QuestionRating
{
    /// <summary>The rating points per level. Each level divides the odds of a correct answer by three.</summary>
    private static readonly double LevelStep = Glicko2.Scale * Math.Log(3);

    /// <summary>The maximum change to a question's rating per answer: a quarter of a level.</summary>
    /// <remarks>One learner who guessed, or misread, must not make an easy question a hard one.</remarks>
    private static readonly double MaxChange = LevelStep / 4;

    /// <summary>A learner's deviation stays above this, so that the rating keeps up with the learning.</summary>
    /// <remarks>
    /// Glickman advises such a limit in "The Glicko system", 1999. With 45 points, 60 answers to well-known questions
    /// outweigh all that came before: each counts for phi² / 4, where phi is 45 / 173.7.
    /// </remarks>
    private const double MinDeviation = 45;

    /// <summary>Returns the initial rating for a question of a given level.</summary>
    /// <param name="level">How hard its author takes it to be, from 1 to 5.</param>
    /// <remarks>
    /// Level 3 is where a newcomer of 1500 is right half of the time. As each level divides the odds by three, the
    /// newcomer is right in 90, 75, 50, 25 and 10 of 100 cases. The deviation is a level: the author may be wrong by
    /// two. The volatility is small, as a question does not learn.
    /// </remarks>
    /// <exception cref="ArgumentOutOfRangeException">The level is outside its range.</exception>
    public static Rating OfLevel(int level)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(level, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(level, 5);
        return new Rating(Rating.Start.Value + ((level - 3) * LevelStep), Deviation: LevelStep, Volatility: 0.01);
    }

    /// <summary>Returns both updated ratings, each computed from the other's previous value.</summary>
    /// <param name="learner">The learner's rating.</param>
    /// <param name="question">The question's rating.</param>
    /// <param name="score">The plain score of the answer, from 0 to 1.</param>
    /// <param name="daysAway">The days since the learner's last answer, at least 0. More days add uncertainty.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static (Rating Learner, Rating Question) AfterAnswer(
        Rating learner, Rating question, double score, double daysAway)
    {
        var unclamped = Glicko2.After(question, [new Game(learner, 1 - score)]);
        var change = Math.Clamp(unclamped.Value - question.Value, -MaxChange, MaxChange);
        var questionAfter = unclamped with { Value = question.Value + change };
        var learnerAfter = LearnerAfterAnswer(learner, question, score, daysAway);
        return (learnerAfter, questionAfter);
    }

    /// <summary>The learner's half of <see cref="AfterAnswer"/>, for when the question stays as it is.</summary>
    internal static Rating LearnerAfterAnswer(Rating learner, Rating question, double score, double daysAway)
    {
        var after = Glicko2.After(learner, [new Game(question, score)], daysAway);
        return after with { Deviation = Math.Max(MinDeviation, after.Deviation) };
    }
}
