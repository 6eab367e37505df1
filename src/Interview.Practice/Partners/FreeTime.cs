using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>When someone can meet.</summary>
/// <param name="Periods">The periods, sorted and neither overlapping nor adjacent.</param>
public sealed record FreeTime(ImmutableArray<Period> Periods)
{
    private static readonly TimeSpan HalfHour = TimeSpan.FromMinutes(30);

    internal static FreeTime None { get; } = new([]);

    /// <summary>
    /// Creates free time from local hours. Hours skipped by DST are dropped, and repeated hours count twice.
    /// </summary>
    public static FreeTime Of(IEnumerable<DateTime> hours, TimeZoneInfo zone)
    {
        var starts =
            from hour in hours.Distinct()
            from half in new[] { hour, hour + HalfHour } // some clocks move by half an hour
            where !zone.IsInvalidTime(half)
            from offset in GetOffsets(half, zone)
            select new DateTimeOffset(half, offset).ToUniversalTime();
        var periods = new List<Period>();
        foreach (var start in starts.Order())
        {
            if (periods.Count > 0 && periods[^1].End == start)
            {
                periods[^1] = periods[^1] with { End = start + HalfHour };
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
        var leftIndex = 0;
        var rightIndex = 0;
        while (leftIndex < Periods.Length && rightIndex < other.Periods.Length)
        {
            var left = Periods[leftIndex];
            var right = other.Periods[rightIndex];
            var leftEndsFirst = left.End < right.End;
            if (left.Overlaps(right))
            {
                var start = left.Start > right.Start ? left.Start : right.Start;
                var end = leftEndsFirst ? left.End : right.End;
                common = common.Add(new Period(start, end));
            }

            if (leftEndsFirst)
            {
                leftIndex++;
            }
            else
            {
                rightIndex++;
            }
        }

        return common.IsEmpty ? None : new FreeTime(common);
    }

    /// <summary>Returns the free time minus the booked periods.</summary>
    public FreeTime Without(IEnumerable<Period> taken)
    {
        var free = this;
        foreach (var booked in taken)
        {
            var before = new Period(DateTimeOffset.MinValue, booked.Start);
            var after = new Period(booked.End, DateTimeOffset.MaxValue);
            free = free.Intersect(new FreeTime([before, after]));
        }

        return free;
    }

    public bool Contains(Period period) => Periods.Any(free => free.Contains(period));

    private static TimeSpan[] GetOffsets(DateTime localTime, TimeZoneInfo zone) =>
        zone.IsAmbiguousTime(localTime) ? zone.GetAmbiguousTimeOffsets(localTime) : [zone.GetUtcOffset(localTime)];
}
