using System.Runtime.InteropServices;

namespace Interview.Practice.Partners;

/// <summary>A time interval with an exclusive end.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Period(DateTimeOffset Start, DateTimeOffset End)
{
    public TimeSpan Length => End - Start;

    public bool Overlaps(Period other) => Start < other.End && other.Start < End;

    public bool Contains(Period other) => Start <= other.Start && other.End <= End;
}
