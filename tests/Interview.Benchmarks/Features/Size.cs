namespace Interview.Benchmarks.Features;

/// <summary>How much input each feature gets.</summary>
/// <param name="Days">A learner's days of practice.</param>
/// <param name="Mocks">A learner's unfinished mocks.</param>
/// <param name="Questions">The questions in a file.</param>
/// <param name="Operations">The operations in a history.</param>
/// <param name="Candidates">The candidates who have finished a test, and those who are then invited.</param>
internal sealed record Size(int Days, int Mocks, int Questions, int Operations, int Candidates)
{
    public static Size Small { get; } = new(Days: 3, Mocks: 1, Questions: 20, Operations: 100, Candidates: 50);

    /// <summary>Ten times what we expect of a month's study, a team's file, or one opening.</summary>
    public static Size Large { get; } =
        new(Days: 300, Mocks: 30, Questions: 1000, Operations: 10_000, Candidates: 1000);
}
