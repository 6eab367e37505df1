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
        HasRemoved: false, 0, IsApart: true, AtLaptop: false, AtPhone: false, Losses: 1);

    public override ImmutableArray<Promise<CartState>> Promises =>
    [
        new(
            "no-addition-lost",
            state => !HasMerged(state) || model.Lost.IsEmpty,
            _ => $"{CartMergeModel.Format(model.Lost)} was added and is not in the cart {model.Cart}."),
        new(
            "removals-stick",
            state => !HasMerged(state) || model.Returned.IsEmpty,
            _ => $"{CartMergeModel.Format(model.Returned)} was removed and is in the cart {model.Cart} again."),
    ];

    private int All => (1 << model.Added.Length) - 1;

    public override void Begin(TraceWriter writer) =>
        writer.AddEvent(Phone, TraceEventKind.Partition, "The phone and the laptop do not reach each other.");

    public override IEnumerable<StateChange> Shown(CartState state, int lane)
    {
        var merged = lane == Phone ? state.AtPhone : state.AtLaptop;
        var own = lane == Phone
            ? state.HasRemoved ? model.Phone : model.Start
            : [.. model.Start.Union(model.Added.Where((_, i) => Has(state, i)), StringComparer.Ordinal)];
        return [new("cart", CartMergeModel.Format(merged ? model.Merged : own))];
    }

    public override IEnumerable<GuardedCommand<CartState>> Commands(CartState state)
    {
        if (state.IsApart)
        {
            return
            [
                .. state.HasRemoved ? [] : (GuardedCommand<CartState>[])
                [
                    Can("the phone removes eggs", state with { HasRemoved = true }, Phone, TraceEventKind.Local),
                ],
                .. model.Added.Index().Where(item => !Has(state, item.Index)).Select(item => Can(
                    $"the laptop adds {item.Item}",
                    state with { Added = state.Added | (1 << item.Index) },
                    Laptop,
                    TraceEventKind.Local)),
                Reconnect(state),
            ];
        }

        return [.. Exchange(state, Laptop, state.AtLaptop), .. Exchange(state, Phone, state.AtPhone)];
    }

    private static bool HasMerged(CartState state) => state.AtLaptop || state.AtPhone;

    private static bool Has(CartState state, int item) => (state.Added & (1 << item)) != 0;

    private GuardedCommand<CartState> Reconnect(CartState state)
    {
        const string Name = "the phone and the laptop reach each other";
        if (!state.HasRemoved || state.Added != All)
        {
            return Cannot(Name, state, "Both devices have to finish their changes first.");
        }

        return Can(Name, state with { IsApart = false }, writer =>
        {
            writer.AddEvent(Phone, TraceEventKind.Heal, Sentence(Name));
            writer.Send(Phone, "to laptop", "The phone sends its cart.");
            writer.Send(Laptop, "to phone", "The laptop sends its cart.");
        });
    }

    private IEnumerable<GuardedCommand<CartState>> Exchange(CartState state, int to, bool hasArrived)
    {
        if (hasArrived)
        {
            yield break;
        }

        var who = Lanes[to].Id;
        var other = Lanes[1 - to].Id;
        var message = $"to {Lanes[to].Id}";
        yield return Can(
            $"the {who} merges the cart of the {other}",
            to == Laptop ? state with { AtLaptop = true } : state with { AtPhone = true },
            writer => writer.Receive(to, message, $"The {who} merges both carts: {model.Cart}."));
        var lost = $"the cart of the {other} is lost on its way to the {who}";
        yield return state.Losses == 0
            ? Cannot(lost, state, "This run can lose only one message.")
            : Can(lost, state with { Losses = 0 }, writer =>
            {
                writer.Drop(to, message, Sentence(lost));
                writer.Send(1 - to, message, $"The {other} sends its cart once more.");
            });
    }
}
