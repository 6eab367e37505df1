using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>How far a reader has come in rows that usually arrive in order of time.</summary>
/// <remarks>
/// A time alone would miss a row from a slow transaction, or from a node whose clock is behind. The count reveals it.
/// </remarks>
/// <param name="Latest">The time of the latest row.</param>
/// <param name="Count">The number of rows up to that time.</param>
/// <param name="Resets">How often that number turned out to have changed.</param>
internal sealed record Watermark(DateTimeOffset Latest, int Count, int Resets)
{
    public static async Task<Watermark> Load(
        IQueryable<DateTimeOffset?> times, Watermark? previous, CancellationToken cancel)
    {
        if (previous is null || await times.CountAsync(time => time <= previous.Latest, cancel) != previous.Count)
        {
            var latest = await times.MaxAsync(cancel) ?? DateTimeOffset.UnixEpoch;
            var count = await times.CountAsync(time => time <= latest, cancel);
            return new Watermark(latest, count, previous is null ? 0 : previous.Resets + 1);
        }

        var added = await times.Where(time => time > previous.Latest).ToListAsync(cancel);
        return previous with { Latest = added.Max() ?? previous.Latest, Count = previous.Count + added.Count };
    }

    /// <summary>Determines whether all rows that arrived since the previous watermark are later than it.</summary>
    public bool Continues(Watermark previous) => Resets == previous.Resets;
}
