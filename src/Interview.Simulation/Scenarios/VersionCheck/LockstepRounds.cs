using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>Writers in lockstep: each round, all unfinished writers read, then all write, and one succeeds.</summary>
/// <param name="Writers">How many writers start together; at least 1.</param>
/// <param name="Retries">The maximum retries per writer, or null for no limit.</param>
/// <param name="ReadsAgain">Whether a retry reads the new version; a blind one keeps sending the old version.</param>
internal sealed record LockstepRounds(int Writers, int? Retries, bool ReadsAgain)
{
    private const int MaxTermsWrittenOut = 5;

    /// <summary>The number of writers that succeed, at most one per round.</summary>
    public int Successes => ReadsAgain ? Math.Min(Writers, (Retries ?? Writers) + 1) : 1;

    /// <summary>The derivation of <see cref="Successes"/>.</summary>
    public FormulaStep WhySuccesses => (ReadsAgain, Retries) switch
    {
        (false, _) => new("Only the winner of the first round ever sends a version that matches.", "1"),
        (true, null) => new("One writer succeeds in each round, and none gives up.", $"n = {Text(Successes)}"),
        (true, { } retries) => new(
            "One writer succeeds in each round, and m retries make m + 1 rounds.",
            $"min(n, m + 1) = min({Text(Writers)}, {Text(retries)} + 1) = {Text(Successes)}"),
    };

    /// <summary>The number of rounds with a write, or null if the retries never end.</summary>
    public int? Rounds => (ReadsAgain, Retries) switch
    {
        (true, _) => Successes,
        (false, { } retries) => retries + 1,
        (false, null) => null,
    };

    /// <summary>The total number of write attempts, or null if the retries never end.</summary>
    public Explained<int>? Attempts
    {
        get
        {
            if (Rounds is not { } rounds)
            {
                return null;
            }

            var perRound = Enumerable.Range(0, rounds).Select(Unfinished).ToImmutableArray();
            var sum = perRound.Sum();
            var formula = perRound.Length <= MaxTermsWrittenOut
                ? string.Join(" + ", perRound.Select(Text))
                : $"{Text(perRound[0])} + {Text(perRound[1])} + ... + {Text(perRound[^1])}";
            var explanation = ReadsAgain
                ? "In each round all unfinished writers try, and one succeeds."
                : "One succeeds in the first round; the others repeat an old version that never matches.";
            return new(sum, [new FormulaStep(explanation, $"{formula} = {Text(sum)}")]);
        }
    }

    /// <summary>Returns the number of writers that attempt a write in a zero-based round.</summary>
    public int Unfinished(int round) => ReadsAgain || round == 0 ? Writers - round : Writers - 1;

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
