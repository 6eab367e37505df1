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
    private const int West = 1;
    private const int East = 2;

    public override TwoLeaderState Initial { get; } = new(
        CopyStep.None, CopyStep.None, IsMilkLater: false, KnewOther: false, Cuts: 1, IsCut: false);

    public override ImmutableArray<Promise<TwoLeaderState>> Promises =>
    [
        new(
            "no-silent-loss",
            state => !LosesWrites(policy) || !state.HasMet,
            state => policy == LastArrival
                ? "A region has overwritten its own acknowledged write; no client has been told."
                : $"The write of {Item(isEggs: state.IsMilkLater)} was acknowledged and is gone; no client has been "
                    + "told."),
    ];

    public override IEnumerable<StateChange> Shown(TwoLeaderState state, int lane) => lane switch
    {
        West => [new("value", ValueAt(state, isWest: true)), new("link", state.IsCut ? "cut" : "works")],
        East => [new("value", ValueAt(state, isWest: false))],
        _ => [],
    };

    public override IEnumerable<GuardedCommand<TwoLeaderState>> Commands(TwoLeaderState state) =>
    [
        .. state.Eggs == CopyStep.None ? (GuardedCommand<TwoLeaderState>[])[Write(state, isEggs: true)] : [],
        .. state.Milk == CopyStep.None ? (GuardedCommand<TwoLeaderState>[])[Write(state, isEggs: false)] : [],
        .. state.Eggs == CopyStep.UnderWay ? (GuardedCommand<TwoLeaderState>[])[Copy(state, isEggs: true)] : [],
        .. state.Milk == CopyStep.UnderWay ? (GuardedCommand<TwoLeaderState>[])[Copy(state, isEggs: false)] : [],
        Cut(state),
    ];

    private static string Item(bool isEggs) => isEggs ? "eggs" : "milk";

    private string ValueAt(TwoLeaderState state, bool isWest)
    {
        var eggs = isWest ? state.Eggs != CopyStep.None : state.Eggs == CopyStep.Everywhere;
        var milk = isWest ? state.Milk == CopyStep.Everywhere : state.Milk != CopyStep.None;
        return (eggs, milk) switch
        {
            (true, true) when !state.KnewOther => Resolve(policy, Item(isEggs: !isWest), Item(!state.IsMilkLater)),
            (true, true) => Item(!state.IsMilkLater),
            (true, _) => Item(isEggs: true),
            (_, true) => Item(isEggs: false),
            _ => "none",
        };
    }

    private GuardedCommand<TwoLeaderState> Write(TwoLeaderState state, bool isEggs)
    {
        var (client, at) = isEggs ? (0, West) : (3, East);
        var who = Lanes[client].Id;
        var where = Lanes[at].Id;
        var item = Item(isEggs);
        var name = $"{who} writes {item} in the {where}";
        var other = isEggs ? state.Milk : state.Eggs;
        if (policy == HomeRegion && !isEggs)
        {
            return WriteAtHome(state, name);
        }

        var knew = other == CopyStep.Everywhere || (policy == HomeRegion && other != CopyStep.None);
        var next = state with { IsMilkLater = !isEggs, KnewOther = knew };
        return Can(
            name,
            isEggs ? next with { Eggs = CopyStep.UnderWay } : next with { Milk = CopyStep.UnderWay },
            writer =>
            {
                writer.Exchange(client, at, $"{who} asks the {where} to write {item}.", $"The {where} stores {item}.");
                writer.Exchange(at, client, $"The {where} acknowledges {item}.", $"{who} counts on its write.");
                writer.Send(at, item, $"The {where} sends {item} to the {Lanes[West + East - at].Id}.");
            });
    }

    /// <summary>Forwards the east's write to the key's home region before acknowledging it.</summary>
    private static GuardedCommand<TwoLeaderState> WriteAtHome(TwoLeaderState state, string name)
    {
        if (state.IsCut)
        {
            return Cannot(name, state, "The key's home region, the west, is unreachable.");
        }

        var knew = state.Eggs != CopyStep.None;
        var next = state with { Milk = CopyStep.Everywhere, IsMilkLater = true, KnewOther = knew };
        return Can(name, knew ? next with { Eggs = CopyStep.Everywhere } : next, writer =>
        {
            writer.Exchange(3, East, "C2 asks the east to write milk.", "The east is not the home of the key.");
            writer.Exchange(East, West, "The east passes milk on to the west.", "The west orders milk last.");
            if (state.Eggs == CopyStep.UnderWay)
            {
                writer.Receive(East, "eggs", "The east receives eggs, which come before milk.");
            }

            writer.Exchange(West, East, "The west sends the order of both writes.", "The east stores it.");
            writer.Exchange(East, 3, "The east acknowledges milk.", "C2 counts on its write.");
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
            return Cannot(name, state, "The link is cut.");
        }

        return Can(name, next, writer => writer.Receive(
            to, item, $"The {Lanes[to].Id} receives {item} and holds {ValueAt(next, isWest: to == West)} now."));
    }

    private static GuardedCommand<TwoLeaderState> Cut(TwoLeaderState state) => state switch
    {
        { IsCut: true } => Can("the link works again", state with { IsCut = false }, West, TraceEventKind.Heal),
        { Cuts: 0 } => Cannot("the link is cut", state, "The link can only be cut once per run."),
        _ => Can("the link is cut", state with { IsCut = true, Cuts = 0 }, West, TraceEventKind.Partition),
    };
}
