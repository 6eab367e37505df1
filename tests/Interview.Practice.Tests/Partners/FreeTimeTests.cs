using Interview.Practice.Partners;
using static Interview.Practice.Tests.Partners.People;

namespace Interview.Practice.Tests.Partners;

public sealed class FreeTimeTests
{
    [Theory]
    [InlineData(9, 18)]
    [InlineData(16, 17)]
    [InlineData(30, 18)]
    public void Noon_in_New_York_moves_in_Berlin_while_only_one_has_changed_its_clocks(int day, int inBerlin) =>
        Assert.Equal(
            FreeTime.Of(Hours(day, inBerlin, inBerlin + 1), Berlin).Periods.Single(),
            FreeTime.Of(Hours(day, 12, 13), NewYork).Periods.Single());

    [Theory]
    [InlineData(3, 14, 2)]
    [InlineData(11, 7, 4)]
    public void An_hour_that_is_skipped_does_not_exist_and_one_that_repeats_counts_twice(int month, int day, int hours)
    {
        var period = Assert.Single(FreeTime.Of(Hours(day, 1, 4, month), NewYork).Periods);

        Assert.Equal(TimeSpan.FromHours(hours), period.Length);
    }

    [Theory]
    [InlineData("Asia/Kolkata", 12.5, 45)]
    [InlineData("Asia/Kathmandu", 12.5, 25)]
    public void Mocks_start_on_the_hour_or_half_past(string zone, double start, int minutes)
    {
        var there = Senior(1, Hours(2, 18, 20), TimeZoneInfo.FindSystemTimeZoneById(zone));

        Assert.Equal(
            new TimeSlot(At(2, start), 2, minutes),
            PartnerFit.FindOffer(there, Senior(2, Hours(2, 8, 20)), Monday)!.Slot);
    }

    [Fact]
    public void What_is_taken_is_cut_out() => Assert.Equal<Period>(
        [new(At(2, 8), At(2, 9)), new(At(2, 11), At(2, 12))],
        FreeTime.Of(Hours(2, 8, 12), TimeZoneInfo.Utc).Without([new(At(2, 9), At(2, 11))]).Periods);
}
