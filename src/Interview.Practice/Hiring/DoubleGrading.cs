namespace Interview.Practice.Hiring;

/// <summary>Combines reviewers' grades of a written answer. A grade is a set of rubric points.</summary>
public static class DoubleGrading
{
    /// <summary>The minimum agreement on rubric points for a single reviewer to suffice.</summary>
    internal const double MinAgreement = 0.8;

    /// <summary>The minimum number of double-graded answers for measuring agreement.</summary>
    internal const int MinAnswers = 20;

    /// <summary>Returns the fraction of rubric points awarded, averaged over the reviewers.</summary>
    public static double Mean(IEnumerable<IReadOnlyCollection<int>> grades, int points) =>
        grades.Average(found => (double)found.Count / points);

    /// <summary>The share of the points that most reviewers found.</summary>
    public static double Majority(IReadOnlyCollection<IReadOnlyCollection<int>> grades, int points)
    {
        var votesByPoint = grades.SelectMany(found => found).CountBy(point => point);
        var awarded = votesByPoint.Count(votes => 2 * votes.Value > grades.Count);
        return (double)awarded / points;
    }

    /// <summary>Determines whether a third reviewer is needed: totals differ by half the points or more.</summary>
    public static bool NeedThird(IReadOnlyCollection<int> first, IReadOnlyCollection<int> second, int points) =>
        2 * Math.Abs(first.Count - second.Count) >= points;

    /// <summary>Returns the rubric points that only one of two reviewers awarded.</summary>
    public static IEnumerable<int> Differences(IReadOnlyCollection<int> first, IReadOnlyCollection<int> second) =>
        first.Except(second).Concat(second.Except(first));

    /// <summary>Whether one reviewer for each answer is enough.</summary>
    /// <param name="answers">The number of double-graded answers.</param>
    /// <param name="agreed">The number of rubric points on which both reviewers agree.</param>
    /// <param name="points">The total number of rubric points in those answers.</param>
    public static bool IsOneEnough(int answers, int agreed, int points) =>
        answers >= MinAnswers && (double)agreed / points >= MinAgreement;
}
