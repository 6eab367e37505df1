using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

/// <summary>The expected values come from the tests of py-fsrs, ts-fsrs, and fsrs-rs, which all agree.</summary>
public sealed class FsrsModelTests
{
    private static readonly FsrsModel Model = new(FsrsParameters.Default);

    [Fact]
    public void A_history_gives_stability_and_difficulty()
    {
        var stability = Model.FirstStability(Recall.Again);
        var difficulty = Model.FirstDifficulty(Recall.Again);
        foreach (var days in (int[])[0, 1, 3, 8, 21])
        {
            stability = Model.NextStability(stability, difficulty, days, Recall.Good);
            difficulty = Model.NextDifficulty(difficulty, Recall.Good);
        }

        Assert.Equal(53.62691, stability, 1e-4);
        Assert.Equal(6.3574867, difficulty, 1e-6);
    }

    [Theory]
    [InlineData(Recall.Again, .212, 6.4133)]
    [InlineData(Recall.Hard, 1.2931, 5.11217071)]
    [InlineData(Recall.Good, 2.3065, 2.11810397)]
    [InlineData(Recall.Easy, 8.2956, 1)]
    public void The_first_review_sets_stability_and_difficulty(Recall recall, double stability, double difficulty)
    {
        Assert.Equal(stability, Model.FirstStability(recall));
        Assert.Equal(difficulty, Model.FirstDifficulty(recall), 1e-8);
    }

    [Theory]
    [InlineData(Recall.Again, 8.34176237, 1.596818)]
    [InlineData(Recall.Hard, 6.66599536, 5)]
    [InlineData(Recall.Good, 4.99022837, 5)]
    [InlineData(Recall.Easy, 3.31446137, 8.12960956)]
    public void A_second_review_on_the_same_day_changes_difficulty_as_any_and_stability_less(
        Recall recall, double difficulty, double stability)
    {
        Assert.Equal(difficulty, Model.NextDifficulty(difficulty: 5, recall), 1e-8);
        Assert.Equal(stability, Model.NextStability(stability: 5, difficulty: 5, days: 0, recall), 1e-8);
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
        var firstDifficulty = Model.FirstDifficulty(recall);

        var nextStability = Model.NextStability(Model.FirstStability(recall), firstDifficulty, days, recall);

        Assert.Equal(stability, nextStability, stability * 1e-5);
        Assert.Equal(difficulty, Model.NextDifficulty(firstDifficulty, recall), difficulty * 1e-5);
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
        Assert.Equal(chance, Model.Retrievability(days, stability), 1e-7);

    [Theory]
    [InlineData(.7, 9)]
    [InlineData(.8, 3)]
    [InlineData(.9, 1)]
    public void A_lower_retention_gives_longer_intervals(double retention, int daysPerStability) =>
        Assert.Equal(daysPerStability, Math.Round(Model.Interval(retention)));

    [Theory]
    [InlineData(Recall.Again, 1.05253961)]
    [InlineData(Recall.Good, 25.60252118)]
    public void A_review_after_days_changes_the_stability_much(Recall recall, double stability) =>
        Assert.Equal(stability, Model.NextStability(stability: 5, difficulty: 1, days: 5, recall), 1e-8);
}
