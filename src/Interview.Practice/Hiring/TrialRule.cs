namespace Interview.Practice.Hiring;

/// <summary>Checks an assessment's passing score against colleagues' trial results.</summary>
public static class TrialRule
{
    /// <summary>The minimum number of colleagues for showing results without identifying anyone.</summary>
    public const int MinColleagues = 5;

    /// <summary>Determines whether so few colleagues pass that the cutoff or the questions may be wrong.</summary>
    /// <remarks>The rate is low when it's under two thirds.</remarks>
    public static bool IsPassRateLow(int reaching, int colleagues) => 3 * reaching < 2 * colleagues;
}
