namespace Interview.Practice.Explain;

/// <summary>Decides which situation a topic's next take gets, and whether it counts.</summary>
/// <param name="situations">The IDs of the topic's situations, in order. There is at least one.</param>
/// <param name="takes">The learner's takes of that topic, oldest first.</param>
public sealed class TakeSchedule(IReadOnlyList<string> situations, IEnumerable<PastTake> takes)
{
    /// <summary>Any sooner, a situation would test only the memory of its answer.</summary>
    private const int DaysUntilRepeat = 3;

    private readonly List<PastTake> _counted = [.. takes.Where(take => take is { Counts: true, Held: not null })];

    /// <summary>The situation that has gone the longest without a take that counted.</summary>
    public string NextSituation => situations.MinBy(FindLastDay)!;

    /// <summary>The first day on which another take counts. One counts each day.</summary>
    public DateOnly NextDay
    {
        get
        {
            if (_counted.Count == 0)
            {
                return DateOnly.MinValue;
            }

            var dayAfter = _counted.Max(take => take.Day).AddDays(1);
            var repeatsOn = FindLastDay(NextSituation).AddDays(DaysUntilRepeat);
            return repeatsOn > dayAfter ? repeatsOn : dayAfter;
        }
    }

    /// <summary>Picks a day's take. Practice repeats the latest situation, which keeps the other one fresh.</summary>
    public (string Situation, bool Counts) Pick(DateOnly day)
    {
        var counts = day >= NextDay;
        return (counts ? NextSituation : situations.MaxBy(FindLastDay)!, counts);
    }

    /// <summary>Whether a take of a situation could have counted on a day, after the given takes.</summary>
    public bool Allows(string situation, DateOnly day) =>
        _counted.TrueForAll(take => take.Day < day) && FindLastDay(situation).AddDays(DaysUntilRepeat) <= day;

    private DateOnly FindLastDay(string situation) =>
        _counted.Where(take => take.Situation == situation).Max(take => (DateOnly?)take.Day) ?? DateOnly.MinValue;
}
