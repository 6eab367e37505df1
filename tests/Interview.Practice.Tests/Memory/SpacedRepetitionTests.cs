using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

/// <summary>The expected values come from the tests of py-fsrs, ts-fsrs, and fsrs-rs, which all agree.</summary>
public sealed class SpacedRepetitionTests
{
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);

    /// <summary>A schedule with the 19 default parameters of FSRS-5.</summary>
    private static readonly SpacedRepetition ScheduleBefore = new(FsrsParameters.Of(
    [
        .40255, 1.18385, 3.173, 15.69105, 7.1949, .5345, 1.4604, .0046, 1.54575, .1192, 1.01925, 1.9395, .11, .29605,
        2.2698, .2315, 2.9898, .51655, .6621,
    ]));

    private static readonly DateTimeOffset Start = new(2025, 11, 29, 12, 30, 0, TimeSpan.Zero);

    [Fact]
    public void Intervals_grow_while_it_is_remembered_and_start_again_after_it_is_forgotten()
    {
        Assert.Equal([0, 2, 11, 46, 163, 498, 0, 0, 2, 4, 7, 12, 21], Intervals(Schedule));
        Assert.Equal([0, 4, 14, 44, 125, 328, 0, 0, 7, 16, 34, 71, 142], Intervals(ScheduleBefore));
    }

    [Fact]
    public void A_history_gives_stability_and_difficulty()
    {
        var state = Schedule.Review(null, Recall.Again, Start);
        foreach (var days in (int[])[0, 1, 3, 8, 21])
        {
            state = Schedule.Review(state, Recall.Good, state.LastReviewAt.AddDays(days));
        }

        Assert.Equal(53.62691, state.Stability, 1e-4);
        Assert.Equal(6.3574867, state.Difficulty, 1e-6);
    }

    [Theory]
    [InlineData(Recall.Again, .212, 6.4133)]
    [InlineData(Recall.Hard, 1.2931, 5.11217071)]
    [InlineData(Recall.Good, 2.3065, 2.11810397)]
    [InlineData(Recall.Easy, 8.2956, 1)]
    public void The_first_review_sets_stability_and_difficulty(Recall recall, double stability, double difficulty)
    {
        var state = Schedule.Review(null, recall, Start);

        Assert.Equal(stability, state.Stability);
        Assert.Equal(difficulty, state.Difficulty, 1e-8);
    }

    [Theory]
    [InlineData(Recall.Again, 8.34176237, 1.596818)]
    [InlineData(Recall.Hard, 6.66599536, 5)]
    [InlineData(Recall.Good, 4.99022837, 5)]
    [InlineData(Recall.Easy, 3.31446137, 8.12960956)]
    public void A_second_review_on_the_same_day_changes_difficulty_as_any_and_stability_less(
        Recall recall, double difficulty, double stability)
    {
        var state = Schedule.Review(Known(stability: 5, difficulty: 5), recall, Start.AddHours(23));

        Assert.Equal(difficulty, state.Difficulty, 1e-8);
        Assert.Equal(stability, state.Stability, 1e-8);
    }

    /// <summary>The first two reviews in the tests of fsrs-rs, which counts in single precision.</summary>
    [Theory]
    [InlineData(Recall.Again, 1, .10088589, 8.806304)]
    [InlineData(Recall.Hard, 1, 3.2494123, 6.7404594)]
    [InlineData(Recall.Good, 1, 7.3153, 2.1112142)]
    [InlineData(Recall.Easy, 1, 18.014914, 1)]
    [InlineData(Recall.Again, 2, .112798266, 8.806304)]
    [InlineData(Recall.Hard, 2, 4.4694576, 6.7404594)]
    public void The_same_recall_again_after_days_moves_both(
        Recall recall, int days, double stability, double difficulty)
    {
        var state = Schedule.Review(Schedule.Review(null, recall, Start), recall, Start.AddDays(days));

        Assert.Equal(stability, state.Stability, stability * 1e-5);
        Assert.Equal(difficulty, state.Difficulty, difficulty * 1e-5);
    }

    [Theory]
    [InlineData(1, 0, 1)]
    [InlineData(1, 1, .9)]
    [InlineData(1, 2, .84588465)]
    [InlineData(1, 3, .8093881)]
    [InlineData(2, 5, .8261359)]
    [InlineData(4, 3, .9185229)]
    [InlineData(8.2956, 8, .9024733)]
    public void The_chance_to_remember_falls_with_the_days(double stability, int days, double chance) =>
        Assert.Equal(chance, Schedule.Retrievability(Known(stability), Start.AddDays(days)), 1e-7);

    [Theory]
    [InlineData(.7, 9)]
    [InlineData(.8, 3)]
    [InlineData(.9, 1)]
    public void Who_accepts_to_forget_more_reviews_less_often(double retention, int days)
    {
        // A same-day review leaves a stability of 1 unchanged, so the interval is computed from 1.
        var state = new SpacedRepetition(FsrsParameters.Default, retention).Review(Known(1), Recall.Hard, Start);

        Assert.Equal(1, state.Stability);
        Assert.Equal(Start.AddDays(days), state.DueAt);
    }

    [Theory]
    [InlineData(Recall.Again, 1.05253961)]
    [InlineData(Recall.Good, 25.60252118)]
    public void A_review_after_days_changes_the_stability_much(Recall recall, double stability)
    {
        var state = Schedule.Review(Known(stability: 5, difficulty: 1), recall, Start.AddDays(5));

        Assert.Equal(stability, state.Stability, 1e-8);
    }

    [Fact]
    public void A_clock_that_went_back_counts_as_no_time()
    {
        var state = Known(stability: 5);

        Assert.Equal(1, Schedule.Retrievability(state, Start.AddDays(-3)));
        Assert.Equal(
            Schedule.Review(state, Recall.Good, Start).Stability,
            Schedule.Review(state, Recall.Good, Start.AddDays(-3)).Stability);
    }

    [Fact]
    public void Forgetting_for_ever_leaves_a_stability()
    {
        var state = Schedule.Review(null, Recall.Again, Start);
        for (var i = 0; i < 1000; i++)
        {
            state = Schedule.Review(state, Recall.Again, state.DueAt.AddDays(1));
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

    [Theory]
    [InlineData((LearningPhase)4, 0)]
    [InlineData(LearningPhase.Learning, 2)]
    [InlineData(LearningPhase.Review, 1)]
    public void A_phase_or_a_step_that_does_not_exist_is_refused(LearningPhase phase, int step) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new MemoryState(5, 5, phase, step, Start, Start));

    /// <summary>The days between reviews that are done when due: six passes, forgotten twice, five passes.</summary>
    private static List<int> Intervals(SpacedRepetition schedule)
    {
        List<int> days = [];
        MemoryState? state = null;
        foreach (var grade in "3333331133333")
        {
            state = schedule.Review(state, (Recall)(grade - '0'), state?.DueAt ?? Start);
            days.Add((state.DueAt - state.LastReviewAt).Days);
        }

        return days;
    }

    private static MemoryState Known(double stability, double difficulty = 5) =>
        new(stability, difficulty, LearningPhase.Review, 0, Start, Start);
}
