using Interview.Practice.Partners;
using static Interview.Practice.Tests.Partners.People;

namespace Interview.Practice.Tests.Partners;

public sealed class PairingTests
{
    [Fact]
    public void Those_with_the_fewest_choices_go_first_so_that_no_one_is_left_over()
    {
        var (tuesday, wednesday) = (Hours(2, 18, 20), Hours(3, 18, 20));
        var (ana, fay) = (Senior(1, [.. tuesday, .. wednesday]), Senior(2, [.. tuesday, .. wednesday]));
        var (ben, eva) = (Senior(3, tuesday), Senior(4, wednesday));

        Assert.Equal([(ben.Id, ana.Id), (fay.Id, eva.Id)], Ids(Pairing.Pair([ana, fay, ben, eva], Monday)));
    }

    [Fact]
    public void Of_three_two_meet_and_the_third_goes_first_next_time()
    {
        Assert.Equal([(Id(1), Id(2))], Ids(Pairing.Pair([Senior(3), Senior(2), Senior(1)], Monday)));
        Assert.Equal([(Id(3), Id(4))], Ids(Pairing.Pair([Senior(5), Senior(4), Senior(3)], Monday)));
    }

    [Theory]
    [InlineData(1, 24)]
    [InlineData(2, 12)]
    public void Other_levels_count_from_some_hours_before_the_last_time_in_common(int gap, int hours)
    {
        Seeker[] two = [Senior(1) with { Level = 0 }, Senior(2) with { Level = gap }];

        Assert.Empty(Pairing.Pair(two, At(2, 19 - hours).AddMinutes(-1)));
        Assert.Single(Pairing.Pair(two, At(2, 19 - hours)));
        Assert.NotNull(PartnerFit.FindOffer(two[0], two[1], Monday)); // they can take it sooner
    }

    [Fact]
    public void Of_any_thirty_no_one_has_two_mocks_and_no_two_of_a_level_who_fit_are_left_over()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var dice = new Dice(seed);
            var all = Enumerable.Range(1, 30).Select(number => Anyone(number, dice)).ToList();

            var pairs = Pairing.Pair(all, Monday);

            var paired = pairs.SelectMany(pair => new[] { pair.Seeker, pair.Partner }).ToList();
            var left = all.Except(paired).ToList();
            Assert.NotEmpty(paired);
            Assert.Distinct(paired);
            Assert.All(
                pairs, pair => Assert.True(pair.Seeker.Free.Intersect(pair.Partner.Free).Contains(pair.Slot.Period)));
            Assert.All(
                left,
                seeker => Assert.DoesNotContain(PartnerFit.FindOffers(seeker, left, Monday), offer => offer.Gap == 0));
        }
    }

    [Fact]
    public void Three_of_the_nearest_level_are_asked_and_no_one_twice()
    {
        Seeker[] others = [Senior(3, []) with { Level = 0 }, Senior(4, []), Senior(5, []), Senior(6, [])];

        var questions = PartnerOutreach.CreateInvitations([Senior(2), Senior(1)], others, Monday);

        Assert.Equal([(Id(1), Id(4)), (Id(1), Id(5)), (Id(1), Id(6)), (Id(2), Id(3))], Ids(questions));
        Assert.All(questions, question => Assert.Equal(new TimeSlot(At(2, 18), 2, 45), question.Slot));
    }

    [Theory]
    [InlineData(12, false)]
    [InlineData(13, true)]
    [InlineData(26, true)]
    [InlineData(27, false)]
    public void People_are_asked_only_for_times_from_8_AM_to_10_PM_where_they_are(int hour, bool isAsked)
    {
        var seeker = Senior(1, [At(2, hour).UtcDateTime]);

        Assert.Equal(isAsked, PartnerOutreach.CreateInvitations([seeker], [Senior(2, [], NewYork)], Monday).Count == 1);
    }

    [Fact]
    public void No_one_is_asked_for_two_who_will_be_paired_and_no_two_are_asked_both_ways()
    {
        Seeker[] waiting = [Senior(1) with { Level = 0 }, Senior(2) with { Level = 2 }];
        Seeker[] apart = [Senior(1), Senior(2, Hours(3, 18, 20))];

        Assert.False(PartnerOutreach.IsAlone(waiting[0], waiting, Monday));
        Assert.True(PartnerOutreach.IsAlone(apart[0], apart, Monday));
        Assert.Equal([(Id(1), Id(2))], Ids(PartnerOutreach.CreateInvitations(apart, apart, Monday)));
    }

    [Fact]
    public void Someone_who_has_a_partner_is_asked_for_another_time()
    {
        var busy = Senior(2, []) with { Taken = [new(At(2, 18), At(2, 20))] };
        var seeker = Senior(1, [.. Hours(2, 18, 20), .. Hours(4, 18, 20)]);

        Assert.Equal(At(4, 18), PartnerOutreach.CreateInvitations([seeker], [busy], Monday).Single().Slot.Start);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 60)]
    [InlineData(2, 120)]
    public void The_line_reaches_one_level_further_each_minute(int gap, int seconds)
    {
        var one = Senior(1, []) with { Level = 0, Since = Monday };
        Seeker[] line = [Senior(2, []) with { Level = gap, Since = Monday.AddMinutes(-10) }];

        Assert.Equal(gap == 0, QueueMatching.Offer(one, line, Monday.AddSeconds(seconds - 1)) is not null);
        Assert.Equal(45, QueueMatching.Offer(one, line, Monday.AddSeconds(seconds))!.Slot.Minutes);
    }

    [Theory]
    [InlineData(90, 25)]
    [InlineData(30, null)]
    public void The_line_leaves_room_for_a_match_that_is_coming_up(int inMinutes, int? minutes)
    {
        var busy = Senior(1, []) with { Taken = [new(Monday.AddMinutes(inMinutes), At(1, 3))] };

        Assert.Equal(minutes, QueueMatching.Offer(Senior(2, []), [busy], Monday)?.Slot.Minutes);
    }

    private static Seeker Anyone(int number, Dice dice) => Senior(
        number,
        Enumerable.Range(2, 6).Where(_ => dice.Hits(0.4))
            .SelectMany(day => Hours(day, 17 + dice.Below(3), 20 + dice.Below(2))),
        dice.Hits(0.5) ? Berlin : TimeZoneInfo.Utc) with
    {
        Level = dice.Below(3),
        Languages = 1 + dice.Below(3),
        WantsToAsk = dice.Hits(0.9),
    };

    private static IEnumerable<(Guid, Guid)> Ids(IEnumerable<Offer> offers) =>
        offers.Select(offer => (offer.Seeker.Id, offer.Partner.Id));
}
