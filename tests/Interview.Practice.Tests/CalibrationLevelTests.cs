namespace Interview.Practice.Tests;

public sealed class CalibrationLevelTests
{
    [Theory]
    [InlineData(Confidence.High, 10, .7, CalibrationVerdict.SlightlyOverconfident)] // .1² * 10 = .1
    [InlineData(Confidence.High, 10, .5, CalibrationVerdict.Overconfident)] // .3² * 10 = .9
    [InlineData(Confidence.High, 51, .7, CalibrationVerdict.Overconfident)] // .1² * 51 = .51
    [InlineData(Confidence.High, 10, .8, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.High, 10, 1, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.Middle, 3, 2.0 / 3, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.Middle, 10, .6, CalibrationVerdict.SlightlyOverconfident)]
    [InlineData(Confidence.Middle, 10, .9, CalibrationVerdict.SlightlyUnderconfident)]
    [InlineData(Confidence.Middle, 20, 1, CalibrationVerdict.Underconfident)] // .2² * 20 = .8
    [InlineData(Confidence.Low, 10, 0, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.Low, 4, 1, CalibrationVerdict.SlightlyUnderconfident)] // (1/3)² * 4 = .44
    [InlineData(Confidence.Low, 5, 1, CalibrationVerdict.Underconfident)] // (1/3)² * 5 = .56
    public void A_level_is_judged_by_its_distance_from_the_band_and_the_number_of_answers(
        Confidence level, int count, double share, CalibrationVerdict verdict) =>
        Assert.Equal(verdict, CalibrationLevel.Of(level, count, share).Verdict);

    [Fact]
    public void A_share_summed_up_from_tenths_is_on_its_limit()
    {
        var share = Enumerable.Repeat(.1, 8).Sum();

        Assert.NotEqual(.8, share);
        Assert.Equal(CalibrationVerdict.Calibrated, CalibrationLevel.Of(Confidence.High, 1000, share).Verdict);
    }

    /// <summary>Matches Moodle's bands: the tolerance is 0.0000005, and the lowest band starts at 0.</summary>
    [Theory]
    [InlineData(Confidence.Low, .6666667, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.Middle, .6666666, CalibrationVerdict.Calibrated)]
    [InlineData(Confidence.Middle, .666666, CalibrationVerdict.SlightlyOverconfident)]
    [InlineData(Confidence.Low, -.25, CalibrationVerdict.SlightlyOverconfident)]
    public void Two_thirds_with_seven_digits_are_on_the_limit_and_a_share_below_0_is_below_every_band(
        Confidence level, double share, CalibrationVerdict verdict) =>
        Assert.Equal(verdict, CalibrationLevel.Of(level, 1, share).Verdict);

    [Fact]
    public void No_answers_cannot_be_judged() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => CalibrationLevel.Of(Confidence.Low, 0, 0));
}
