using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;
using static Interview.Simulation.Scenarios.MultiLeader.ConflictPolicies;

namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>The <c>multi-leader</c> state machine: one write per region, made and replicated in any order.</summary>
/// <param name="policy">The conflict resolution policy.</param>
/// <remarks>
/// The model is untimed, because two writes can overlap at any rate and delay. The link may be cut once, which holds up
/// in-flight messages. With a home region, the west orders every write.
/// </remarks>
internal sealed class TwoLeaderSystem(string policy) : GuardedSystem<TwoLeaderState>(
    new Lane("C1", "client in the west"), new Lane("west", "region"), new Lane("east", "region"),
    new Lane("C2", "client in the east"))
{
    private const int ClientWest = 0;
    private const int West = 1;
    private const int East = 2;
    private const int ClientEast = 3;

    public override TwoLeaderState Initial { get; } = new(
        CopyStep.None, CopyStep.None, IsMilkLater: false, KnewOther: false, Cuts: 1, IsCut: false);

    public override ImmutableArray<StateInvariant<TwoLeaderState>> Promises =>
    [
        new("no-silent-loss", state => !LosesWrites(policy) || !state.HasMet, DescribeLoss),
    ];

    public override IEnumerable<StateChange> Shown(TwoLeaderState state, int lane) => lane switch
    {
        West => [new("value", ValueAt(state, isWest: true)), new("link", state.IsCut ? "cut" : "works")],
        East => [new("value", ValueAt(state, isWest: false))],
        _ => [],
    };

    public override IEnumerable<GuardedCommand<TwoLeaderState>> Commands(TwoLeaderState state)
    {
        if (state.Eggs == CopyStep.None)
        {
            yield return Write(state, isEggs: true);
        }

        if (state.Milk == CopyStep.None)
        {
            yield return Write(state, isEggs: false);
        }

        if (state.Eggs == CopyStep.UnderWay)
        {
            yield return Copy(state, isEggs: true);
        }

        if (state.Milk == CopyStep.UnderWay)
        {
            yield return Copy(state, isEggs: false);
        }

        yield return CutOrHealLink(state);
    }

    private static string Item(bool isEggs) => isEggs ? "eggs" : "milk";

    private string DescribeLoss(TwoLeaderState state)
    {
        if (policy == LastArrival)
        {
            return "A region has overwritten its own acknowledged write; no client has been told.";
        }

        var earlier = Item(isEggs: state.IsMilkLater);
        return $"The write of {earlier} was acknowledged and is gone; no client has been told.";
    }

    private string ValueAt(TwoLeaderState state, bool isWest)
    {
        var hasEggs = isWest ? state.Eggs != CopyStep.None : state.Eggs == CopyStep.Everywhere;
        var hasMilk = isWest ? state.Milk == CopyStep.Everywhere : state.Milk != CopyStep.None;
        var latest = Item(isEggs: !state.IsMilkLater);
        return (hasEggs, hasMilk) switch
        {
            (true, true) when state.KnewOther => latest,
            (true, true) => Resolve(policy, incoming: Item(isEggs: !isWest), latest),
            (true, false) => Item(isEggs: true),
            (false, true) => Item(isEggs: false),
            (false, false) => "none",
        };
    }

    private GuardedCommand<TwoLeaderState> Write(TwoLeaderState state, bool isEggs)
    {
        var client = isEggs ? ClientWest : ClientEast;
        var region = isEggs ? West : East;
        var clientName = Lanes[client].Id;
        var regionName = Lanes[region].Id;
        var item = Item(isEggs);
        var name = $"{clientName} writes {item} in the {regionName}";
        if (policy == HomeRegion && !isEggs)
        {
            return WriteAtHome(state, name);
        }

        var otherWrite = isEggs ? state.Milk : state.Eggs;
        var knewOther = otherWrite == CopyStep.Everywhere || (policy == HomeRegion && otherWrite != CopyStep.None);
        var written = isEggs ? state with { Eggs = CopyStep.UnderWay } : state with { Milk = CopyStep.UnderWay };
        return Can(name, written with { IsMilkLater = !isEggs, KnewOther = knewOther }, writer =>
        {
            var otherRegion = isEggs ? East : West;
            writer.Exchange(
                client, region, $"{clientName} asks the {regionName} to write {item}.",
                $"The {regionName} stores {item}.");
            writer.Exchange(
                region,
                client,
                $"The {regionName} acknowledges {item}.",
                $"{clientName} gets the acknowledgment for its write.");
            writer.SetData(MultiLeaderEvent.Saved);
            writer.Send(region, otherRegion, item, $"The {regionName} sends {item} to the {Lanes[otherRegion].Id}.");
            writer.SetData(region == West ? MultiLeaderEvent.CopyOfEggs : MultiLeaderEvent.CopyOfMilk);
            writer.SetMessageLabel(item);
        });
    }

    /// <summary>Forwards the east's write to the key's home region before acknowledging it.</summary>
    private static GuardedCommand<TwoLeaderState> WriteAtHome(TwoLeaderState state, string name)
    {
        if (state.IsCut)
        {
            return Cannot(name, state, "The key's home region, the west, is unreachable.", ClientEast);
        }

        var knewEggs = state.Eggs != CopyStep.None;
        var next = state with { Milk = CopyStep.Everywhere, IsMilkLater = true, KnewOther = knewEggs };
        if (knewEggs)
        {
            next = next with { Eggs = CopyStep.Everywhere };
        }

        return Can(name, next, writer =>
        {
            writer.Exchange(
                ClientEast, East, "C2 asks the east to write milk.", "The east isn't the key's home region.");
            writer.Exchange(East, West, "The east forwards milk to the west.", "The west orders milk last.");
            writer.SetMessageData(MultiLeaderEvent.CopyOfMilk);
            if (state.Eggs == CopyStep.UnderWay)
            {
                writer.Receive(East, "eggs", "The east receives eggs, which come before milk.");
            }

            writer.Exchange(West, East, "The west sends the order of both writes.", "The east stores it.");
            writer.Exchange(
                East, ClientEast, "The east acknowledges milk.", "C2 gets the acknowledgment for its write.");
            writer.SetData(MultiLeaderEvent.Saved);
        });
    }

    private GuardedCommand<TwoLeaderState> Copy(TwoLeaderState state, bool isEggs)
    {
        var to = isEggs ? East : West;
        var item = Item(isEggs);
        var next = isEggs ? state with { Eggs = CopyStep.Everywhere } : state with { Milk = CopyStep.Everywhere };
        var name = $"the {Lanes[to].Id} receives {item}";
        if (state.IsCut)
        {
            return Cannot(name, state, "The link is cut.", to);
        }

        return Can(name, next, writer => writer.Receive(
            to, item, $"The {Lanes[to].Id} receives {item} and holds {ValueAt(next, isWest: to == West)} now."));
    }

    private static GuardedCommand<TwoLeaderState> CutOrHealLink(TwoLeaderState state) => state switch
    {
        { IsCut: true } => Can("the link is restored", state with { IsCut = false }, West, TraceEventKind.Heal),
        { Cuts: 0 } => Cannot(
            "the link is cut", state, "The link can only be cut once per run.", lane: null, TraceEventKind.Partition),
        _ => Can("the link is cut", state with { IsCut = true, Cuts = 0 }, West, TraceEventKind.Partition),
    };
}
