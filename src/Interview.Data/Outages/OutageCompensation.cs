using System.Text.Json;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Outages;

/// <summary>A session's clock after it got back the time that it lost to an outage.</summary>
/// <param name="Session">The session, with its new deadline.</param>
/// <param name="Outage">The whole outage, including any part that was given back earlier.</param>
/// <param name="Seconds">The time that's given back now, without the time to reconnect.</param>
internal sealed record OutageCompensation(SessionRow Session, TimeRange Outage, int Seconds)
{
    /// <summary>The extra time that's added once per outage, because a page needs a moment to reconnect.</summary>
    private static readonly TimeSpan ReconnectAllowance = TimeSpan.FromSeconds(30);

    /// <summary>Computes what a session is owed for an outage. Returns null if it's owed nothing.</summary>
    /// <remarks>The heartbeat and each node can all report the same outage, so every moment counts only once.</remarks>
    public static OutageCompensation? Compute(SessionRow session, TimeRange outage)
    {
        // A page that finished the session at its deadline didn't know that more time was owed.
        var wasSubmitted = session.FinishedAt < session.Deadline;
        if (wasSubmitted || session.Deadline is not { } deadline || deadline <= outage.Start)
        {
            return null;
        }

        if (outage.Start < session.StartedAt)
        {
            outage = outage with { Start = session.StartedAt };
        }

        var earlier = JsonSerializer.Deserialize<List<TimeRange>>(session.CompensatedOutages ?? "[]")!;
        var overlapping = earlier.FindAll(range => range.GetOverlap(outage) > TimeSpan.Zero);
        var alreadyGiven = TimeSpan.FromTicks(overlapping.Sum(range => range.GetOverlap(outage).Ticks));
        var lost = outage.Duration - alreadyGiven;
        if (lost < SiteHeartbeat.MinOutage)
        {
            return null;
        }

        List<TimeRange> parts = [outage, .. overlapping];
        var whole = new TimeRange(parts.Min(range => range.Start), parts.Max(range => range.End));
        var allowance = overlapping.Count == 0 ? ReconnectAllowance : TimeSpan.Zero;
        var seconds = (int)Math.Round(lost.TotalSeconds);
        var compensated = session with
        {
            Deadline = deadline + lost + allowance,
            FinishedAt = null,
            PausedSeconds = session.PausedSeconds + seconds,
            CompensatedOutages = JsonSerializer.Serialize(earlier.Except(overlapping).Append(whole)),
        };
        return new OutageCompensation(compensated, whole, seconds);
    }

    /// <summary>Gives an outage's time back to a session that isn't a candidate's attempt.</summary>
    public static async Task ApplyToExam(InterviewDb db, Guid session, TimeRange outage)
    {
        await db.LockSession(session);
        var exam = await db.Sessions.SingleOrDefaultAsync(row => row.Id == session);
        if (exam is not null && Compute(exam, outage) is { } compensation)
        {
            await db.SaveClock(compensation.Session);
        }
    }
}
