using Interview.Data.Preferences;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Preferences;

public sealed class LearnerSettingsTests
{
    [Theory]
    [InlineData(0.69)]
    [InlineData(0.98)]
    [InlineData(double.NaN)]
    public void Nobody_can_want_to_remember_less_than_70_or_more_than_97_percent(double retention) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new LearnerSettings { DesiredRetention = retention });

    [Theory]
    [InlineData(0)]
    [InlineData(201)]
    public void A_day_brings_from_1_to_200_questions(int amount) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new LearnerSettings { DailyQuestions = amount });

    [Fact]
    public void There_is_no_other_theme_motion_or_level()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new LearnerSettings { Theme = (Theme)3 });
        Assert.Throws<ArgumentOutOfRangeException>(() => new LearnerSettings { Motion = (Motion)2 });
        Assert.Throws<ArgumentOutOfRangeException>(() => new LearnerSettings { Level = (InterviewLevel)3 });
    }

    [Theory]
    [InlineData("Europe/Berlin", true)]
    [InlineData("America/Argentina/Buenos_Aires", true)]
    [InlineData("Asia/Kathmandu", true)]
    [InlineData("Asia/Calcutta", true)]
    [InlineData("India Standard Time", false)]
    [InlineData("Europe/Atlantis", false)]
    [InlineData("../etc/passwd", false)]
    [InlineData("", false)]
    public void A_time_zone_is_one_of_the_iana_list(string name, bool isOne)
    {
        Assert.Equal(isOne, LearnerSettings.IsTimeZone(name));
        Assert.Equal(!isOne, Record.Exception(() => new LearnerSettings { TimeZone = name }) is ArgumentException);
    }
}
