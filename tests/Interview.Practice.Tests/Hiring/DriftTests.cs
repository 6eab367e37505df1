using Interview.Practice.Hiring;

namespace Interview.Practice.Tests.Hiring;

public sealed class DriftTests
{
    [Fact]
    public void Fourteen_of_25_and_then_18_of_20_in_a_third_of_the_time_is_a_drift()
    {
        // The first of the later answers are still slow, so that only the check after 45 finds it.
        var drift = Drift.Find(
            [.. Answers(20, 9, 75), .. Answers(5, 5, 75), .. Answers(8, 6, 75), .. Answers(12, 12, 25)])!;

        Assert.Equal((new Drift.Period(25, 14, 75), new Drift.Period(20, 18, 25)), (drift.Earlier, drift.Later));
        Assert.Equal(2.634, drift.Z, .0005);
    }

    [Theory]
    [InlineData(25, 18, 60)]
    [InlineData(25, 10, 25)]
    [InlineData(19, 18, 25)]
    public void Only_easier_or_only_quicker_is_none_and_neither_are_39_answers(int earlier, int correct, int seconds) =>
        Assert.Null(Drift.Find([.. Answers(earlier, 14, 75), .. Answers(20, correct, seconds)]));

    [Fact]
    public void Stronger_candidates_are_none() => Assert.Null(Drift.Find(
        [.. Answers(20, 11, 75), .. Answers(20, 18, 25).Select(answer => answer with { Rest = .9 })]));

    [Theory]
    [InlineData(16, 7, true)]
    [InlineData(16, 6 * 60, true)]
    [InlineData(16, 10 * 60, false)]
    [InlineData(4, 7, false)]
    public void Sixteen_answers_in_seven_seconds_stand_out(int answers, int seconds, bool standsOut) =>
        Assert.Equal(standsOut, Haste.IsTooFast(answers, 16, TimeSpan.FromSeconds(seconds), TimeSpan.FromHours(1)));

    private static IEnumerable<Drift.Answer> Answers(int count, int correct, double seconds) =>
        Enumerable.Range(0, count).Select(index => new Drift.Answer(index < correct ? 1 : 0, Rest: .5, seconds));
}
