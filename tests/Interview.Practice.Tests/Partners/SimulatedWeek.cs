using Interview.Practice.Partners;

namespace Interview.Practice.Tests.Partners;

/// <summary>Simulates a week of partner requests, with hourly matching.</summary>
internal sealed class SimulatedWeek
{
    private readonly Dictionary<Guid, SimulatedPerson> _people;
    private readonly PriorityQueue<Action, (DateTimeOffset, int)> _events = new();
    private readonly Dice _dice;
    private DateTimeOffset _now = People.Monday;
    private int _count;

    private SimulatedWeek(int people, TimeZoneInfo[] zones, int seed)
    {
        _dice = new Dice(seed);
        _people = Enumerable.Range(0, people)
            .Select(number => new SimulatedPerson(number, zones[_dice.Below(zones.Length)], _dice))
            .ToDictionary(person => person.Seeker.Id);
    }

    private List<SimulatedPerson> Looking => [.. _people.Values.Where(person => person.IsLooking(_now))];

    /// <summary>Runs the simulation until everyone's seven days are over, and returns the participants.</summary>
    public static IEnumerable<SimulatedPerson> Run(int people, TimeZoneInfo[] zones, int seed)
    {
        var week = new SimulatedWeek(people, zones, seed);
        foreach (var person in week._people.Values)
        {
            week.At(person.Seeker.Since, () => week.Arrive(person));
        }

        for (; week._now < People.Monday.AddDays(15); week._now = week._now.AddHours(1))
        {
            while (week._events.TryPeek(out _, out var due) && due.Item1 <= week._now)
            {
                week._events.Dequeue()();
            }

            week.Match();
        }

        return week._people.Values;
    }

    private void At(DateTimeOffset time, Action what) => _events.Enqueue(what, (time, _count++));

    private void Arrive(SimulatedPerson person)
    {
        if (person.IsLooking(_now) && person.Choose(Looking.Select(other => other.Seeker)) is { } offer)
        {
            Propose(offer, hasSeekerAgreed: true);
        }
    }

    private void Match()
    {
        foreach (var offer in Pairing.Pair(Looking.ConvertAll(person => person.Seeker), _now))
        {
            Propose(offer, hasSeekerAgreed: false);
        }

        var waiting = Looking;
        var alone = waiting.FindAll(person => _now >= person.AskedAroundAt + PartnerOutreach.RetryInterval
            && PartnerOutreach.IsAlone(person.Seeker, waiting.Select(other => other.Seeker), _now));
        alone.ForEach(person => person.AskedAroundAt = _now);
        var others = _people.Values.Where(
            person => alone.Count > 0 && person.IsHere(_now) && _now >= person.AskedAt + PartnerOutreach.Cooldown);
        foreach (var question in PartnerOutreach.CreateInvitations(
            alone.Select(person => person.Seeker), others.Select(person => person.Seeker), _now))
        {
            Ask(question);
        }
    }

    private void Propose(Offer offer, bool hasSeekerAgreed)
    {
        var (seeker, partner) = Both(offer);
        var limit = Deadlines.AnswerBy(_now, offer.Slot.Start, isEmailed: true);
        var answered = new[] { hasSeekerAgreed ? _now : seeker.GetReplyTime(_now), partner.GetReplyTime(_now) }.Max();
        var isAgreed = answered <= limit && (hasSeekerAgreed || seeker.Accepts(offer.Slot))
            && partner.Accepts(offer.Slot);
        Book(offer);
        if (isAgreed)
        {
            At(offer.Slot.Start, () => Meet(offer));
        }
        else
        {
            At(answered < limit ? answered : limit, () => Release(offer));
        }
    }

    private void Ask(Offer question)
    {
        var (seeker, asked) = Both(question);
        var answered = asked.GetReplyTime(_now);
        asked.AskedAt = _now;
        Avoid(question);
        if (answered <= Deadlines.AnswerBy(_now, question.Slot.Start, isEmailed: true) && asked.Accepts(question.Slot))
        {
            At(answered, () =>
            {
                if (seeker.IsLooking(_now) && !asked.Seeker.Taken.Any(question.Slot.Period.Overlaps))
                {
                    Book(question);
                    At(question.Slot.Start, () => Meet(question));
                }
            });
        }
    }

    private void Meet(Offer offer)
    {
        var (seeker, partner) = Both(offer);
        SimulatedPerson[] both = [seeker, partner];
        if (!both.Any(person => person.IsForgetful && _dice.Hits(0.5)))
        {
            Array.ForEach(both, person => person.Met ??= offer.Slot.Start < person.Deadline ? offer : null);
        }

        Release(offer);
    }

    private void Book(Offer offer)
    {
        var (seeker, partner) = Both(offer);
        foreach (var person in new[] { seeker, partner })
        {
            person.Matches++;
            person.Seeker = person.Seeker with { Taken = person.Seeker.Taken.Add(offer.Slot.Period) };
        }
    }

    private void Release(Offer offer)
    {
        var (seeker, partner) = Both(offer);
        seeker.Matches--;
        partner.Matches--;
        Avoid(offer);
    }

    private void Avoid(Offer offer)
    {
        var (seeker, other) = (Both(offer).Seeker, offer.Partner.Id);
        seeker.Seeker = seeker.Seeker with { Avoids = seeker.Seeker.Avoids.Add(other) };
        At(
            _now + Deadlines.AfterNo,
            () => seeker.Seeker = seeker.Seeker with { Avoids = seeker.Seeker.Avoids.Remove(other) });
    }

    private (SimulatedPerson Seeker, SimulatedPerson Partner) Both(Offer offer) =>
        (_people[offer.Seeker.Id], _people[offer.Partner.Id]);
}
