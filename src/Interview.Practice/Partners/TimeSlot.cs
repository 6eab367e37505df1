using System.Runtime.InteropServices;

namespace Interview.Practice.Partners;

/// <summary>When two people meet, and for how long.</summary>
/// <param name="Start">When the first round starts.</param>
/// <param name="Rounds">Two if they interview each other, or else one.</param>
/// <param name="Minutes">How long each round is.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TimeSlot(DateTimeOffset Start, int Rounds, int Minutes)
{
    internal const int LongMinutes = 45;
    public const int ShortMinutes = 25;

    /// <summary>The minutes after each round, for the feedback.</summary>
    internal const int Break = 5;

    private const int StepMinutes = 5;
    private const int MinMinutes = 10;

    /// <summary>The grace period before a user counts as late.</summary>
    public static TimeSpan Grace { get; } = TimeSpan.FromMinutes(5);

    public DateTimeOffset End => Start.AddMinutes(Rounds * (Minutes + Break));

    public Period Period => new(Start, End);

    /// <summary>Returns the longest slot that fits in a period, or null if it's under an hour.</summary>
    internal static TimeSlot? Within(Period free, int rounds) => free.Length.TotalHours switch
    {
        < 1 => null,
        < 2 when rounds == 2 => new TimeSlot(free.Start, rounds, ShortMinutes),
        _ => new TimeSlot(free.Start, rounds, LongMinutes),
    };

    /// <summary>Returns the minutes per round for a late start with a fixed end, or null if too few.</summary>
    public int? MinutesFrom(DateTimeOffset begin)
    {
        if (begin < Start + Grace)
        {
            return Minutes;
        }

        var minutesLeft = (int)Math.Ceiling((End - begin).TotalMinutes);
        var minutesPerRound = (minutesLeft / Rounds) - Break;
        if (minutesPerRound < MinMinutes)
        {
            return null;
        }

        return minutesPerRound - (minutesPerRound % StepMinutes);
    }
}
