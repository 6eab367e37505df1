using Interview.Practice.Partners;
using static Interview.Practice.Tests.Partners.People;

namespace Interview.Practice.Tests.Partners;

public sealed class FitTests
{
    [Theory]
    [InlineData(16, 45)]
    [InlineData(30, 25)]
    public void Two_hours_in_common_are_two_long_mocks_and_one_hour_is_two_short_ones(int day, int minutes)
    {
        var (ana, ben) = (Senior(1, Hours(day, 12, 14), NewYork), Senior(2, Hours(day, 17, 19), Berlin));

        Assert.Equal(new TimeSlot(At(day, 16), 2, minutes), PartnerFit.FindOffer(ana, ben, At(day - 1, 0))!.Slot);
    }

    [Fact]
    public void One_hour_is_a_long_mock_one_way() => Assert.Equal(
        new TimeSlot(At(2, 18), 1, 45),
        PartnerFit.FindOffer(Senior(1, Hours(2, 18, 19)) with { WantsToAsk = false }, Senior(2), Monday)!.Slot);

    [Theory]
    [InlineData("both", "both", 2)]
    [InlineData("both", "answer", 1)]
    [InlineData("both", "ask", 1)]
    [InlineData("answer", "ask", 1)]
    [InlineData("answer", "answer", 0)]
    [InlineData("ask", "ask", 0)]
    public void Turns_have_to_go_together(string one, string other, int sessions)
    {
        Assert.Equal(sessions, PartnerFit.CountSessions(Wanting(1, one), Wanting(2, other)));

        static Seeker Wanting(int number, string turns) =>
            Senior(number) with { WantsToAsk = turns != "answer", WantsToAnswer = turns != "ask" };
    }

    [Fact]
    public void Each_condition_holds_from_both_sides()
    {
        var ana = Senior(1) with { Teams = [Id(7)] };
        Seeker[] others =
        [
            Senior(2) with { Languages = 2 }, Senior(2) with { Circles = ["another company"] },
            Senior(2) with { Circles = [] }, Senior(2) with { Avoids = [ana.Id] },
            Senior(2) with { Applications = [Id(7)] }, Senior(2, Hours(2, 20, 22)), ana,
        ];

        Assert.NotNull(PartnerFit.FindOffer(ana, Senior(2) with { Languages = 3, Applications = [Id(8)] }, Monday));
        Assert.All(
            others,
            other => Assert.Null(PartnerFit.FindOffer(ana, other, Monday) ?? PartnerFit.FindOffer(other, ana, Monday)));
    }

    [Theory]
    [InlineData(true, 23, 12.5)]
    [InlineData(false, 23, 20.5)]
    [InlineData(true, 12, 10.5)]
    public void The_notice_is_four_hours_or_twelve_without_email_or_two_if_nothing_is_later(
        bool getsEmails, int until, double start)
    {
        var ana = Senior(1, Hours(2, 0, until)) with { GetsEmails = getsEmails };

        Assert.Equal(At(2, start), PartnerFit.FindOffer(ana, Senior(2, Hours(2, 0, 23)), At(2, 8.25))!.Slot.Start);
    }

    [Fact]
    public void The_nearest_level_comes_first_then_long_mocks_then_the_earliest_time()
    {
        Seeker[] others =
        [
            Senior(2, Hours(2, 8, 10)) with { Level = 2 }, Senior(3, Hours(2, 10, 11)), Senior(4, Hours(2, 18, 20)),
            Senior(5, Hours(2, 12, 14)),
        ];

        Assert.Equal(
            [Id(5), Id(4), Id(3), Id(2)],
            PartnerFit.FindOffers(Senior(1, Hours(2, 8, 22)), others, Monday).Select(offer => offer.Partner.Id));
    }
}
