using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

public sealed class SpacedRepetitionTests
{
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);
    private static readonly DateTimeOffset Start = new(2025, 11, 29, 12, 30, 0, TimeSpan.Zero);

    /// <summary>The intervals come from the tests of py-fsrs, after its two learning steps.</summary>
    [Fact]
    public void Intervals_grow_while_an_item_is_remembered()
    {
        var state = Known(stability: 2.3065, difficulty: 2.1112142);
        var intervals = new List<int>();
        for (var days = 2; intervals.Count < 4; days = intervals[^1])
        {
            state = Schedule.ReviewByDays(state, Recall.Good, state.LastReviewAt.AddDays(days));
            intervals.Add((state.DueAt - state.LastReviewAt).Days);
        }

        Assert.Equal([11, 46, 163, 498], intervals);
    }

    [Fact]
    public void Forgetting_forever_leaves_a_stability()
    {
        var state = Schedule.ReviewByDays(null, Recall.Again, Start);
        for (var i = 0; i < 1000; i++)
        {
            state = Schedule.ReviewByDays(state, Recall.Again, state.DueAt.AddDays(1));
            Assert.InRange(state.Stability, .001, .212);
        }
    }

    [Theory]
    [InlineData(.69)]
    [InlineData(.98)]
    [InlineData(double.NaN)]
    public void A_retention_outside_its_range_is_refused(double retention) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new SpacedRepetition(FsrsParameters.Default, retention));

    [Theory]
    [InlineData(0, 5)]
    [InlineData(double.NaN, 5)]
    [InlineData(5, 0)]
    [InlineData(5, 10.1)]
    public void A_memory_that_cannot_be_is_refused(double stability, double difficulty) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Known(stability, difficulty));

    private static MemoryState Known(double stability, double difficulty) =>
        new(stability, difficulty, LearningPhase.Review, Start, Start);
}
