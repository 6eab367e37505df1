using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

public sealed class FuzzTests
{
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);
    private static readonly DateTimeOffset Start = new(2025, 11, 29, 12, 30, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(2, 2, 2)] // under 2.5 days nothing moves
    [InlineData(3, 2, 4)] // 1 + .5 * 15 % = 1.075 days
    [InlineData(10, 8, 12)] // 1 + 4.5 * 15 % + 3 * 10 % = 1.975 days
    [InlineData(100, 93, 107)] // 1 + 4.5 * 15 % + 13 * 10 % + 80 * 5 % = 6.975 days
    public void A_date_moves_within_its_range_and_reaches_every_day_of_it(int days, int first, int last)
    {
        var seen = Enumerable.Range(0, 1000).Select(seed => Days(days, (ulong)seed)).Distinct().Order();

        Assert.Equal(Enumerable.Range(first, last - first + 1), seen);
    }

    /// <summary>Returns the fuzzed interval. A same-day pass doesn't change a stability of several days.</summary>
    private static int Days(int stability, ulong seed)
    {
        var before = new MemoryState(stability, 5, LearningPhase.Review, 0, Start, Start);
        return (Schedule.Review(before, Recall.Hard, Start, seed).DueAt - Start).Days;
    }
}
