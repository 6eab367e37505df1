using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class CrossShardNarrator : ClusterSceneNarrator
{
    public override IReadOnlyList<Slot> Slots => [Service, Transaction];

    protected override string FailureText => "aborted";

    protected override string Stage => IsLocal ? $"{Service.Label} / S1" : $"{Service.Label} / S1 | S2";

    private bool IsLocal => GetEvents(TraceEventKind.Crash).Length == 0;

    private string Capacity =>
        GetInt("shards") == 1
            ? "But one shard is all the capacity you have."
            : $"{GetInt("shards")} shards give you {Prose.FormatNumber(GetFact("capacity"))} times the "
                + "capacity of one.";

    private Moment Opening => CreateStep(
        null,
        "$10 should go from account A on S1 to account B on S2.",
        $"{Prose.FormatPercent(GetDouble("f"))} of your {Transaction.Plural} need two shards. "
            + "The total has to stay $200.",
        "S1: A: $100", "S2: B: $100");

    private Slot Service => GetSlot("service", "bank service");

    private Slot Transaction => GetSlot("transaction", "transfer");

    public override ScenarioResult Summarize()
    {
        var outcome = GetOutcome(hasFailedOperation: !IsLocal);
        var capacity = Math.Round(GetFact("capacity"), 1);
        var equals = Math.Abs(capacity - GetFact("capacity")) < 1e-9 ? "=" : "≈";
        return new ScenarioResult(
            outcome,
            outcome switch
            {
                Outcome.Breaks => "A crash between the two shards' commits loses $10.",
                Outcome.Holds => $"The {Transaction} stays on one shard, so a crash can't split it.",
                _ => $"A shard crashes and the {Transaction} aborts, but no money is lost.",
            },
            GetInt("shards") == 1
                ? $"With [shards|1 shard], every {Transaction} is local"
                : $"Capacity: [shards|{GetInt("shards")}] ÷ (1 + [f|{Settings.Text("f")}]) {equals} "
                    + $"{Prose.FormatNumber(capacity)}× one shard",
            new KeyFigure("Capacity", $"{Prose.FormatNumber(capacity)}× one shard"),
            new KeyFigure("Scaling efficiency", Prose.FormatPercent(Math.Round(GetFact("efficiency"), 3))),
            new KeyFigure(
                $"Slow at fan-out {GetInt("width")}",
                GetDouble("p") == 0 ? "0%" : Prose.FormatChance(GetFact("scatter-slow"))));
    }

    protected override IEnumerable<Moment> BuildMoments() =>
        IsLocal ? NarrateLocal() : [Opening, .. IsKept ? NarrateTogether() : NarrateOneByOne()];

    private IEnumerable<Moment> NarrateLocal()
    {
        yield return CreateStep(
            null,
            "Both accounts are on the same shard.",
            "$10 should go from A to B, and the total has to stay $200.",
            "S1: A: $100, B: $100");
        yield return CreateStep(
            null,
            "S1 changes both accounts in one local transaction.",
            $"No crash can split it. {Capacity}",
            $"{Service.Label} -> S1: $10, A to B", "S1: A: $90, B: $110");
    }

    private IEnumerable<Moment> NarrateTogether()
    {
        yield return CreateStep(
            Events[3],
            "S1 votes yes, and locks account A.",
            "With two-phase commit, no money moves before both shards agree.",
            $"{Service.Label} -> S1: prepare", "S1: A: $100, locked", $"S1 -> {Service.Label}: yes");
        yield return CreateStep(
            Events[6],
            "S2 crashes before it can vote.",
            $"The {Service} waits until it times out.",
            "S2 down", $"{Service.Label} -x S2: prepare");
        yield return CreateStep(
            null,
            $"The {Transaction} is aborted, and each account still has $100.",
            $"Without S2's vote, neither shard commits. {Capacity}",
            $"{Service.Label} -> S1: abort", "S1: A: $100", "S2 up", $"{Service.Label}: aborted");
    }

    private IEnumerable<Moment> NarrateOneByOne()
    {
        yield return CreateStep(
            Events[3],
            "S1 takes $10 from account A.",
            "That's committed.",
            $"{Service.Label} -> S1: -$10", "S1: A: $90");
        yield return CreateStep(
            Events[7],
            $"S2 crashes, and then so does the {Service}.",
            "Only the service knew what was left to do.",
            "S2 down", $"{Service.Label} -x S2: +$10", $"{Service.Label} down");
        yield return CreateStep(
            null,
            "S2 is back, and $10 is missing.",
            $"S1 committed its half, and nothing finishes or undoes the {Transaction}. {Capacity}",
            "S2 up", "S2: B: $100, should be $110!");
    }
}
