using System.Text.Json.Serialization;

namespace Interview.Data.Outages;

/// <summary>The time between two moments.</summary>
/// <remarks>It's stored as JSON, so the names of its members are persisted.</remarks>
internal sealed record TimeRange(DateTimeOffset Start, DateTimeOffset End)
{
    [JsonIgnore]
    public TimeSpan Duration => End - Start;

    /// <summary>Measures the time that's in both ranges.</summary>
    public TimeSpan GetOverlap(TimeRange other)
    {
        var start = Start > other.Start ? Start : other.Start;
        var end = End < other.End ? End : other.End;
        return end > start ? end - start : TimeSpan.Zero;
    }
}
