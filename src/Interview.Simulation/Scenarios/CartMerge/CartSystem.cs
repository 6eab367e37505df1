using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>The <c>cart-merge</c> state machine: offline edits in any order, then a sync.</summary>
/// <param name="model">The carts and the result of merging them.</param>
/// <remarks>The devices reconnect after both have made all their changes. One message may be lost.</remarks>
internal sealed class CartSystem(CartMergeModel model) : GuardedSystem<CartState>(
    new Lane("phone", "device"), new Lane("laptop", "device"))
{
    private const int Phone = 0;
    private const int Laptop = 1;

    public override CartState Initial { get; } = new(
        HasRemoved: false, Added: 0, IsApart: true, AtLaptop: false, AtPhone: false, Losses: 1);

    public override ImmutableArray<StateInvariant<CartState>> Promises =>
    [
        new(
            "no-addition-lost",
            state => !HasMerged(state) || model.Lost.IsEmpty,
            _ => $"{CartMergeModel.Format(model.Lost)} was added and is not in the cart {model.Cart}."),
        new(
            "removals-stick",
            state => !HasMerged(state) || model.Returned.IsEmpty,
            _ => $"{CartMergeModel.Format(model.Returned)} was removed and is in the cart {model.Cart} again."),
        new(
            "no-false-conflict",
            state => !HasMerged(state) || !model.IsFalseConflict,
            _ => "The user had to merge a cart with its own older version."),
    ];

    private int AllAddedBits => (1 << model.Added.Length) - 1;

    public override void Begin(TraceWriter writer) =>
        writer.AddEvent(Phone, TraceEventKind.Partition, "The phone and the laptop can't reach each other.");

    public override IEnumerable<StateChange> Shown(CartState state, int lane)
    {
        var hasMerged = lane == Phone ? state.AtPhone : state.AtLaptop;
        var cart = hasMerged ? model.Merged : GetOwnCart(state, lane);
        return [new("cart", CartMergeModel.Format(cart))];
    }

    public override IEnumerable<GuardedCommand<CartState>> Commands(CartState state)
    {
        if (state.IsApart)
        {
            return OfflineCommands(state);
        }

        return [.. Exchange(state, Laptop, state.AtLaptop), .. Exchange(state, Phone, state.AtPhone)];
    }

    private static bool HasMerged(CartState state) => state.AtLaptop || state.AtPhone;

    private static bool HasAdded(CartState state, int item) => (state.Added & (1 << item)) != 0;

    private ImmutableArray<string> GetOwnCart(CartState state, int lane)
    {
        if (lane == Phone)
        {
            var beforeEdit = state.HasCopied ? model.Laptop : model.Start;
            return state.HasRemoved ? model.Phone : beforeEdit;
        }

        var added = model.Added.Where((_, index) => HasAdded(state, index));
        return [.. model.Start.Union(added, StringComparer.Ordinal)];
    }

    private List<GuardedCommand<CartState>> OfflineCommands(CartState state)
    {
        List<GuardedCommand<CartState>> commands = [];
        if (!state.HasRemoved)
        {
            commands.Add(model.IsInTurn && !state.HasCopied ? Copy(state) : EditOnPhone(state));
        }

        foreach (var (index, item) in model.Added.Index())
        {
            if (!HasAdded(state, index))
            {
                var next = state with { Added = state.Added | (1 << index) };
                commands.Add(Can($"the laptop adds {item}", next, Laptop, TraceEventKind.Local));
            }
        }

        commands.Add(Reconnect(state));
        return commands;
    }

    private GuardedCommand<CartState> EditOnPhone(CartState state) => Can(
        model.AddsJam ? "the phone removes eggs, and adds jam" : "the phone removes eggs",
        state with { HasRemoved = true },
        Phone,
        TraceEventKind.Local);

    private GuardedCommand<CartState> Copy(CartState state)
    {
        const string Name = "the phone briefly connects, and takes the laptop's cart";
        if (state.Added != AllAddedBits)
        {
            return Cannot(Name, state, "The laptop has to finish its changes first.", Phone);
        }

        return Can(Name, state with { HasCopied = true }, Phone, TraceEventKind.Local);
    }

    private GuardedCommand<CartState> Reconnect(CartState state)
    {
        const string Name = "the phone and the laptop reconnect";
        if (!state.HasRemoved || state.Added != AllAddedBits)
        {
            return Cannot(Name, state, "Both devices have to finish their changes first.", Phone);
        }

        return Can(Name, state with { IsApart = false }, writer =>
        {
            writer.AddEvent(Phone, TraceEventKind.Heal, Sentence(Name));
            writer.Send(Phone, Laptop, "to laptop", "The phone sends its cart.");
            writer.SetMessageLabel("cart");
            writer.Send(Laptop, Phone, "to phone", "The laptop sends its cart.");
            writer.SetMessageLabel("cart");
        });
    }

    private IEnumerable<GuardedCommand<CartState>> Exchange(CartState state, int to, bool hasArrived)
    {
        if (hasArrived)
        {
            yield break;
        }

        var receiver = Lanes[to].Id;
        var from = to == Laptop ? Phone : Laptop;
        var sender = Lanes[from].Id;
        var message = $"to {Lanes[to].Id}";
        yield return Can(
            $"the {receiver} merges the {sender}'s cart",
            to == Laptop ? state with { AtLaptop = true } : state with { AtPhone = true },
            writer => writer.Receive(to, message, $"The {receiver} merges both carts: {model.Cart}."));
        var lost = $"the {sender}'s cart is lost on its way to the {receiver}";
        if (state.Losses == 0)
        {
            yield return Cannot(lost, state, "This run can lose only one message.", from, TraceEventKind.Drop);
            yield break;
        }

        yield return Can(lost, state with { Losses = 0 }, writer =>
        {
            writer.Drop(to, message, Sentence(lost));
            writer.Resend(from, message, $"The {sender} sends its cart again.");
        });
    }
}
