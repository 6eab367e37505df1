using System.Collections.Immutable;

namespace Interview.Judge;

/// <summary>The check and restrictions that submitted code is judged against.</summary>
/// <param name="Check">Python with a function <c>check()</c>, which starts threads or processes and asserts.</param>
public sealed record Exercise(string Check)
{
    /// <summary>
    /// The forbidden names that would solve the exercise outright, such as <c>queue.Queue</c> or
    /// <c>concurrent.futures</c>.
    /// </summary>
    public ImmutableArray<string> Without { get; init; } = [];
}
