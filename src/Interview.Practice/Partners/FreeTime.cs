using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>When someone can meet.</summary>
/// <param name="Periods">The periods, sorted and neither overlapping nor adjacent.</param>
internal sealed record FreeTime(ImmutableArray<Period> Periods)
{
    private static readonly TimeSpan HalfHour = TimeSpan.FromMinutes(30);

    public static FreeTime None { get; } = new([]);

    /// <summary>
    /// Creates free time from local hours. Hours skipped by DST are dropped, and repeated hours count twice.
    /// </summary>
    public static FreeTime Of(IEnumerable<DateTime> hours, TimeZoneInfo zone)
    {
        var starts =
            from hour in hours.Distinct()
            from half in new[] { hour, hour + HalfHour } // some clocks move by half an hour
            where !zone.IsInvalidTime(half)
            from offset in zone.IsAmbiguousTime(half) ? zone.GetAmbiguousTimeOffsets(half) : [zone.GetUtcOffset(half)]
            select new DateTimeOffset(half, offset).ToUniversalTime();
        var periods = new List<Period>();
        foreach (var start in starts.Order())
        {
            if (periods is [.., var last] && last.End == start)
            {
                periods[^1] = last with { End = start + HalfHour };
            }
            else
            {
                periods.Add(new Period(start, start + HalfHour));
            }
        }

        return new FreeTime([.. periods]);
    }

    /// <summary>Returns the intersection with another user's free time.</summary>
    public FreeTime Intersect(FreeTime other)
    {
        ImmutableArray<Period> common = [];
        for (var (mine, theirs) = (0, 0); mine < Periods.Length && theirs < other.Periods.Length;)
        {
            var left = Periods[mine];
            var right = other.Periods[theirs];
            var endsFirst = left.End < right.End;
            if (left.Overlaps(right))
            {
                common = common.Add(
                    new(left.Start > right.Start ? left.Start : right.Start, endsFirst ? left.End : right.End));
            }

            (mine, theirs) = endsFirst ? (mine + 1, theirs) : (mine, theirs + 1);
        }

        return common.IsEmpty ? None : new FreeTime(common);
    }

    /// <summary>Returns the free time minus the booked periods.</summary>
    public FreeTime Without(IEnumerable<Period> taken) => taken.Aggregate(this, (free, left) =>
        free.Intersect(new([new(DateTimeOffset.MinValue, left.Start), new(left.End, DateTimeOffset.MaxValue)])));

    public bool Contains(Period period) => Periods.Any(free => free.Contains(period));
}
