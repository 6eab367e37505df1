using Interview.Data.Model;
using Interview.Data.Outages;

namespace Interview.Data.Partners;

/// <summary>Excuses heartbeats missed during a database outage, so that they don't count as leaving.</summary>
internal static class OutageGrace
{
    /// <summary>Treats those who were present when the outage began as present when it ended.</summary>
    public static void Apply(MatchRow match, Outage? outage)
    {
        if (outage?.EndedAt is not { } end)
        {
            return;
        }

        foreach (var seat in match.Seats)
        {
            if (seat.SeenAt < end && MatchRooms.IsPresent(seat, outage.StartedAt))
            {
                seat.SeenAt = end;
            }
        }

        if (match.WaitsSince < end)
        {
            match.WaitsSince = end;
        }
    }
}
