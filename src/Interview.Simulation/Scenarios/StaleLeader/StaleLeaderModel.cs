using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>
/// The timeline of <c>stale-leader</c>, in milliseconds since the last acknowledged heartbeat of the old leader, S1.
/// </summary>
/// <param name="Mode">How the old leader serves reads.</param>
/// <param name="HealsAt">When the partition heals and S1 steps down.</param>
/// <param name="ElectedAt">When S2 becomes the leader.</param>
/// <param name="WriteAt">When the client writes.</param>
/// <param name="ReadAt">When the client reads at S1.</param>
/// <param name="Lease">The lease duration, as measured by S1's clock.</param>
/// <param name="Rate">The speed of S1's clock, where 1 is accurate.</param>
public sealed record StaleLeaderModel(
    string Mode, int HealsAt, int ElectedAt, int WriteAt, int ReadAt, int Lease, decimal Rate)
{
    /// <summary>The result of a read that returns the value from before the write.</summary>
    internal const string OldValue = "old value";
    /// <summary>The result of a read that returns the newly written value.</summary>
    internal const string NewValue = "new value";
    /// <summary>The result of a read that gets no response.</summary>
    public const string NoAnswer = "no answer";

    /// <summary>All possible results of reading from the old leader.</summary>
    internal static ImmutableArray<string> Answers { get; } = [OldValue, NewValue, NoAnswer];

    /// <summary>
    /// When the write is committed and acknowledged, in milliseconds: as soon as it's issued and the new leader is
    /// elected.
    /// </summary>
    public int CommittedAt => Math.Max(WriteAt, ElectedAt);

    /// <summary>Whether the new value is committed at or before the time of the read.</summary>
    public bool NewIsCommitted => CommittedAt <= ReadAt;

    /// <summary>Whether the old leader's partition has healed by the time of the read.</summary>
    public bool IsHealed => ReadAt >= HealsAt;

    /// <summary>Whether the old leader relies on a lease to serve reads.</summary>
    public bool UsesLease => Mode is StaleLeaderScenario.Lease or StaleLeaderScenario.SlowLease;

    /// <summary>The milliseconds elapsed on the old leader's clock at the time of the read.</summary>
    public decimal LocalTime => ReadAt * Rate;

    /// <summary>Whether the old leader believes that its lease is still valid at the time of the read.</summary>
    public bool LeaseLasts => LocalTime < Lease;

    /// <summary>
    /// The real time in milliseconds at which the old leader sees its lease expire, or null if its clock is stopped.
    /// </summary>
    public decimal? LeaseEndsAt => Rate == 0 ? null : Lease / Rate;

    /// <summary>The result of reading from the old leader: the old value, the new value, or no answer.</summary>
    public string Answer
    {
        get
        {
            if (IsHealed)
            {
                return NewIsCommitted ? NewValue : OldValue;
            }

            return Mode switch
            {
                StaleLeaderScenario.Local => OldValue,
                StaleLeaderScenario.ReadIndex => NoAnswer,
                _ => LeaseLasts ? OldValue : NoAnswer,
            };
        }
    }

    /// <summary>Whether the read misses a write that was acknowledged before it.</summary>
    public bool IsStale => Answer == OldValue && NewIsCommitted;

    /// <summary>A sentence that explains the read's result, and whether it's correct.</summary>
    public string Why => (Answer, NewIsCommitted) switch
    {
        (NoAnswer, _) => $"S1 gives no answer at {ProseNumber.Of(ReadAt)} ms: {WhyNot}.",
        (OldValue, true) =>
            $"S1 answers with the old value at {ProseNumber.Of(ReadAt)} ms, although the new one was acknowledged at "
            + $"{ProseNumber.Of(CommittedAt)} ms.",
        (OldValue, false) =>
            $"The old value is right at {ProseNumber.Of(ReadAt)} ms: nothing newer was acknowledged by then.",
        _ => $"The partition healed at {ProseNumber.Of(HealsAt)} ms, S1 has stepped down, and the new leader answers.",
    };

    /// <summary>A phrase that explains why the old leader can't serve the read.</summary>
    public string WhyNot => UsesLease
        ? Text($"its lease of {Lease} ms has ended, because its clock has advanced by {LocalTime:#,0.###} ms")
        : "no majority confirms that it's the leader";

    /// <summary>Whether there are five servers instead of three: S4 is on S1's side, and S5 on the other.</summary>
    internal bool HasFiveServers { get; init; }

    internal string MajoritySide => HasFiveServers ? "S2, S3, and S5" : "S2 and S3";

    internal string WinningVotes => HasFiveServers ? "3 of 5 votes" : "2 of 3 votes";

    /// <summary>Creates the timeline from settings of the <c>stale-leader</c> scenario.</summary>
    public static StaleLeaderModel Of(Settings settings)
    {
        var mode = settings.Text(StaleLeaderScenario.Mode);
        return new(
            mode,
            settings.Whole(StaleLeaderScenario.Isolation) * 1000,
            settings.Whole(StaleLeaderScenario.Timeout),
            settings.Whole(StaleLeaderScenario.WriteAt),
            settings.Whole(StaleLeaderScenario.ReadAt),
            settings.Whole(StaleLeaderScenario.LeaseLength),
            mode == StaleLeaderScenario.SlowLease ? settings.Number(StaleLeaderScenario.ClockRate) : 1)
        {
            HasFiveServers = settings.Text(StaleLeaderScenario.Servers) == "5",
        };
    }
}
