using Interview.Practice.Partners;

namespace Interview.Practice.Tests.Partners;

/// <summary>Someone in the simulated week.</summary>
/// <remarks>Their habits are assumed, not measured, and were tuned until the week gave the expected figures.</remarks>
internal sealed class SimulatedPerson
{
    private readonly FreeTime _actualFreeTime;
    private readonly Dice _dice;

    public SimulatedPerson(int number, TimeZoneInfo zone, Dice dice)
    {
        _dice = dice;
        var arrival = Awake(People.Monday.AddHours(dice.Below(7 * 24)), zone);
        var today = TimeZoneInfo.ConvertTime(arrival, zone).Date;
        var free = Enumerable.Range(0, 7).SelectMany(days => FreeStretches(today.AddDays(days))).ToList();
        var marked = free.Where(_ => dice.Hits(0.6)).SelectMany(hours => hours);
        var level = dice.Below(100) switch { < 40 => 0, < 78 => 1, _ => 2 };
        _actualFreeTime = FreeTime.Of(free.SelectMany(hours => hours), zone);
        Seeker = new Seeker(People.Id(number), level, FreeTime.Of(marked, zone), arrival) { Zone = zone };
        IsForgetful = dice.Below(7) == 0;
    }

    public Seeker Seeker { get; set; }

    /// <summary>Whether they forget half of their matches.</summary>
    public bool IsForgetful { get; }

    /// <summary>How many of their matches are proposed or agreed.</summary>
    public int Matches { get; set; }

    public DateTimeOffset AskedAt { get; set; }

    public DateTimeOffset AskedAroundAt { get; set; }

    /// <summary>Their first match that took place within seven days.</summary>
    public Offer? Met { get; set; }

    public DateTimeOffset Deadline => Seeker.Since.AddDays(7);

    public bool IsHere(DateTimeOffset now) => Seeker.Since <= now && now < Deadline;

    public bool IsLooking(DateTimeOffset now) => IsHere(now) && Matches == 0 && Met is null;

    /// <summary>Returns the best offer after the person adds the free hours that they share with others.</summary>
    public Offer? Choose(IEnumerable<Seeker> others) =>
        PartnerFit.FindOffers(Seeker with { Free = _actualFreeTime }, others, Seeker.Since)
            .Take(1)
            .FirstOrDefault(offer => offer.Gap == 0 || _dice.Hits(0.22));

    /// <summary>Returns the time at which the person responds to an email.</summary>
    public DateTimeOffset GetReplyTime(DateTimeOffset sent) => Awake(sent.AddHours(_dice.Below(4)), Seeker.Zone);

    /// <summary>Determines whether the person accepts a slot: 88% of the time if free, and 5% otherwise.</summary>
    public bool Accepts(TimeSlot slot) => _dice.Hits(
        _actualFreeTime.Contains(slot.Period with { End = slot.Start.AddHours(1) }) ? 0.88 : 0.05);

    private static DateTimeOffset Awake(DateTimeOffset time, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTime(time, zone).Hour is < 8 or > 22 ? Awake(time.AddHours(1), zone) : time;

    private IEnumerable<IEnumerable<DateTime>> FreeStretches(DateTime day)
    {
        (int From, int To, double Chance)[] habits = day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday
            ? [(9, 13, 0.4), (13, 18, 0.4), (18, 22, 0.2)]
            : [(8, 9, 0.15), (12, 13, 0.3), (18, 22, 0.25)];
        return habits.Where(habit => _dice.Hits(habit.Chance))
            .Select(habit => Enumerable.Range(habit.From, habit.To - habit.From).Select(hour => day.AddHours(hour)));
    }
}
