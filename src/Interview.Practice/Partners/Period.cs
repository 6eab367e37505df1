using System.Runtime.InteropServices;

namespace Interview.Practice.Partners;

/// <summary>A time interval with an exclusive end.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Period(DateTimeOffset Start, DateTimeOffset End)
{
    public TimeSpan Length => End - Start;

    public bool Overlaps(Period other) => Start < other.End && other.Start < End;

    internal bool Contains(Period other) => Start <= other.Start && other.End <= End;
}
