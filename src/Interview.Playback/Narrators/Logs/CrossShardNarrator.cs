using Interview.Playback.Drawing;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class CrossShardNarrator : SnapshotsNarrator
{
    // These are indexes of events: the first in the trace with two-phase commit, and the others in the one without it.
    private const int PrepareLostEvent = 6;
    private const int DebitConfirmedEvent = 3;
    private const int ServiceCrashEvent = 7;

    public override IReadOnlyList<Slot> Slots => [Service, Transaction];

    protected override string[] Hues => ["A", "B"];

    protected override string Stage => IsLocal ? $"{Service.Label} / S1" : $"{Service.Label} / S1 | S2";

    private bool IsLocal => GetEvents(TraceEventKind.Crash).Length == 0;

    private Slot Service => GetSlot("service", "bank service");

    private Slot Transaction => GetSlot("transaction", "transfer");

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        (InvariantHolds, IsLocal) switch
        {
            (false, _) => "A crash between the two shards' commits loses $10.",
            (_, true) => $"The {Transaction} stays on one shard, so a crash can't split it.",
            _ => $"A shard crashes and the {Transaction} aborts, but no money is lost.",
        },
        $"[0|A's ${GetBalance("A")}] + [1|B's ${GetBalance("B")}] {(InvariantHolds ? "=" : "<")} $200",
        new KeyFigure("Total of both accounts", $"${GetBalance("A") + GetBalance("B")}"),
        new KeyFigure("Cross-shard share", Prose.FormatPercent(IsLocal ? 0 : GetDouble("f"))));

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        yield return CreateSnapshot(
            null,
            "A pays B $10",
            $"$10 should go from account A to account B, on {(IsLocal ? "the same" : "another")} shard.",
            "The total has to stay $200.",
            IsLocal ? ["S1: [A $100, B $100]"] : ["S1: [A $100]", "S2: [B $100]"]);
        if (IsLocal)
        {
            yield return CreateSnapshot(
                null,
                "One commit changes both",
                "S1 changes both accounts in one local transaction.",
                "No crash can split it.",
                $"{Service.Label} -> S1: $10, A to B", $"S1: [A ${GetBalance("A")}, B ${GetBalance("B")}]");
            yield break;
        }

        var snapshots = InvariantHolds ? NarrateTwoPhaseCommit() : NarrateSeparateCommits();
        foreach (var snapshot in snapshots)
        {
            yield return snapshot;
        }
    }

    private double GetBalance(string account) => Events.Last(change => change[account] is not null).GetNumber(account);

    private IEnumerable<Snapshot> NarrateTwoPhaseCommit()
    {
        yield return CreateSnapshot(
            Events[PrepareLostEvent],
            "Both shards have to vote first",
            "S1 votes yes, and locks account A. S2 crashes before it can vote.",
            "With two-phase commit, no money moves before both shards agree.",
            $"{Service.Label}: prepares", $"{Service.Label} -> S1: prepare", "S1: votes yes",
            "S2 down", $"{Service.Label} -x S2: prepare");
        yield return CreateSnapshot(
            null,
            "A vote is missing, so neither commits",
            $"The {Transaction} is aborted, and each account still has $100.",
            "Without S2's vote, neither shard commits.",
            $"{Service.Label}: aborts", $"{Service.Label} -> S1: abort", "S2 up", "S1, S2: unchanged");
    }

    private IEnumerable<Snapshot> NarrateSeparateCommits()
    {
        yield return CreateSnapshot(
            Events[DebitConfirmedEvent],
            "Shard S1 commits on its own",
            "S1 takes $10 from account A.",
            "That's committed.",
            $"{Service.Label}: debits A", $"{Service.Label} -> S1: -$10", $"S1: [A ${GetBalance("A")}*]");
        yield return CreateSnapshot(
            Events[ServiceCrashEvent],
            "The credit never reaches S2",
            $"S2 crashes, and then so does the {Service}.",
            "Only the service knew what was left to do.",
            "S2 down", $"{Service.Label} -x S2: +$10", $"{Service.Label} down", $"{Service.Label}, S2: [] crashes");
        yield return CreateSnapshot(
            null,
            "Nothing finishes or undoes it",
            "S2 is back, and $10 is missing.",
            $"S1 committed its half, and nothing finishes or undoes the {Transaction}.",
            "S2 up", "S1:", $"S2: [B ${GetBalance("B")}] $10 is missing!");
    }
}
