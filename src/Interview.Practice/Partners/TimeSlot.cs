using System.Runtime.InteropServices;

namespace Interview.Practice.Partners;

/// <summary>When two people meet, and for how long.</summary>
/// <param name="Start">When the first session starts.</param>
/// <param name="Sessions">Two if they interview each other, or else one.</param>
/// <param name="Minutes">How long each session is.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TimeSlot(DateTimeOffset Start, int Sessions, int Minutes)
{
    internal const int LongMinutes = 45;
    public const int ShortMinutes = 25;

    /// <summary>The minutes after each session, for the feedback.</summary>
    internal const int Break = 5;

    private const int StepMinutes = 5;
    private const int MinMinutes = 10;

    /// <summary>The grace period before a user counts as late.</summary>
    public static TimeSpan Grace { get; } = TimeSpan.FromMinutes(5);

    public DateTimeOffset End => Start.AddMinutes(Sessions * (Minutes + Break));

    public Period Period => new(Start, End);

    /// <summary>Returns the longest slot that fits in a period, or null if it's under an hour.</summary>
    internal static TimeSlot? Within(Period free, int sessions) => free.Length.TotalHours switch
    {
        < 1 => null,
        < 2 when sessions == 2 => new TimeSlot(free.Start, sessions, ShortMinutes),
        _ => new TimeSlot(free.Start, sessions, LongMinutes),
    };

    /// <summary>Returns the minutes per session for a late start with a fixed end, or null if too few.</summary>
    public int? MinutesFrom(DateTimeOffset begin)
    {
        if (begin < Start + Grace)
        {
            return Minutes;
        }

        var minutesLeft = (int)Math.Ceiling((End - begin).TotalMinutes);
        var minutesPerSession = (minutesLeft / Sessions) - Break;
        if (minutesPerSession < MinMinutes)
        {
            return null;
        }

        return minutesPerSession - (minutesPerSession % StepMinutes);
    }
}
