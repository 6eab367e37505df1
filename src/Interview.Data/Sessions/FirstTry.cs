using Interview.Data.Model;
using Interview.Practice;
using Interview.Practice.Learning;

namespace Interview.Data.Sessions;

/// <summary>The one score that learners see: how many questions they got right on the first try.</summary>
/// <remarks>
/// Hints are free in this score. The stored points, which downloads show, lose a third for the second hint, so that
/// third is added back. In an exam, an answer can change until the end, and the final one counts.
/// </remarks>
internal static class FirstTry
{
    /// <summary>The decimal places to round to, because subtracting a third and adding it back isn't exact.</summary>
    private const int Digits = 9;

    private const double RoundingTolerance = 1e-9;
    private const double MinPointsAfterSecondHint = SkillRecord.Remembered - SeveralTries.Penalty - RoundingTolerance;

    /// <summary>Gets what a try would have earned without hints, from 0 to 1.</summary>
    /// <param name="points">The try's stored points.</param>
    /// <param name="hints">The number of hints before it.</param>
    public static double GetScore(double points, int hints)
    {
        if (hints <= 1 || points <= 0)
        {
            return points;
        }

        return Math.Min(1, Math.Round(points + SeveralTries.Penalty, Digits));
    }

    public static bool IsCorrect(GivenAnswer answer) => GetScore(answer.Score, answer.Hints) >= SkillRecord.Remembered;

    /// <summary>Queries the attempts that add up to a session's score. It's <see cref="IsCorrect"/> in SQL.</summary>
    public static IQueryable<AttemptRow> QueryCorrectAttempts(this InterviewDb db, QuizMode mode)
    {
        var items = db.QueryScoredItems();
        var counted = mode == QuizMode.Exam ? db.QueryLatestAttempts() : db.Attempts.Where(attempt => attempt.Try == 1);
        return counted
            .Where(attempt => attempt.Score >= (attempt.Hints > 1 ? MinPointsAfterSecondHint : SkillRecord.Remembered))
            .Where(attempt => items.Any(item => item.SessionId == attempt.SessionId && item.Place == attempt.Place));
    }
}
