using Interview.Practice.Estimates;

namespace Interview.Web.Study.Today;

/// <summary>How many topics have each standing.</summary>
internal sealed class StandingCounts(IEnumerable<TopicStanding> standings)
{
    /// <summary>The standings that any topic has, from solid to new.</summary>
    public IReadOnlyList<(TopicStanding Standing, int Count)> Parts { get; } =
        [.. standings.CountBy(standing => standing).Select(pair => (pair.Key, pair.Value)).OrderDescending()];

    public int this[TopicStanding standing] => Parts.FirstOrDefault(part => part.Standing == standing).Count;
}
