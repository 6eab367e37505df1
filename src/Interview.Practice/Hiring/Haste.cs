namespace Interview.Practice.Hiring;

/// <summary>Notices attempts that were too quick for reading the questions.</summary>
public static class Haste
{
    private const int MinAnswers = 5;
    private const double MaxShare = 0.15;

    /// <summary>Whether five answers or more took less than 15% of the time that their questions were given.</summary>
    public static bool IsTooFast(int answers, int questions, TimeSpan took, TimeSpan limit) =>
        answers >= MinAnswers && took < limit * MaxShare * answers / questions;
}
