using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>A scenario that merges a shopping cart that two disconnected devices edited concurrently.</summary>
internal sealed class CartMergeScenario : IPlayableScenario
{
    internal const string Merge = "merge";
    internal const string AddsAgain = "adds-again";
    internal const string Stamp = "stamp";
    internal const string Replace = "replace";
    internal const string Edits = "edits";
    internal const string FastClock = "fast-clock";

    internal const string Union = "union";
    internal const string LwwPhone = "lww-phone";
    internal const string LwwLaptop = "lww-laptop";
    internal const string OrSet = "or-set";
    internal const string Ask = "ask";

    internal const string NoStamp = "none";
    internal const string WallClock = "wall-clock";
    internal const string Counter = "counter";
    internal const string Vector = "vector";

    internal const string NoneLower = "none-lower";
    internal const string HigherTotal = "higher-total";
    internal const string AllHigher = "all-higher";

    internal const string Uneven = "uneven";
    internal const string InTurn = "in-turn";

    /// <inheritdoc/>
    public string Id => "cart-merge";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "You edit your cart offline. What survives the sync?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Merge, "Merge",
            "The union of both carts, the cart with the later timestamp (the phone's or the laptop's), a set in "
            + "which every addition has a unique tag, or the user, who's shown both carts.",
            [Union, LwwPhone, LwwLaptop, OrSet, Ask]),
        new Switch(
            AddsAgain, "Laptop adds eggs again",
            "The laptop adds eggs again while the phone is removing them.", false),
        new OneOf(
            Stamp, "Stamp",
            "What the sync compares before it merges: nothing, the time of the last edit, one counter (a Lamport "
            + "timestamp), or a vector with a counter for each device.",
            [NoStamp, WallClock, Counter, Vector]),
        new OneOf(
            Replace, "A stamp replaces another",
            "When a cart replaces the other without a merge: if one of its stamp's entries is higher and none is "
            + "lower, if their total is higher, if all are higher, or never.",
            [NoneLower, HigherTotal, AllHigher, "never"]),
        new OneOf(
            Edits, "Edits",
            "The devices edit apart; they do, and the phone also adds jam; or the phone gets the laptop's cart first.",
            ["apart", Uneven, InTurn]),
        new Switch(FastClock, "Laptop's clock is fast", "The laptop's clock is five minutes ahead.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("no-addition-lost", "An added item stays in the cart unless someone who saw it removes it."),
        new("removals-stick", "A removed item stays out unless it's added by a device that hasn't seen the removal."),
        new("no-false-conflict", "The user only has to merge carts if neither includes the other's changes."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a set with tags (OR-set)",
            "A removal deletes only the tags it has seen, so the old eggs stay out and a concurrent addition "
            + "survives. You store tags and a version vector next to the items, and you accept that an addition "
            + "always beats a concurrent removal.",
            "merge=or-set"),
        new(
            "Compare version vectors before you merge",
            "A cart replaces the other only if it's at least as high in every entry, so only real conflicts need a "
            + "merge. You store a counter for each device, and you still have to merge those.",
            "stamp=vector&replace=none-lower",
            "merge=ask&edits=in-turn"),
        new(
            "Send all changes to one home replica",
            "If one replica orders all changes, there's nothing to merge. While the cart's home is unreachable, "
            + "the cart can't be changed."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("cart", "Cart", "What both devices show after the merge.", string.Empty),
        new("items", "Items", "How many different items are in the cart.", "items"),
        new("lost-additions", "Additions lost", "How many items that were added are missing.", "items"),
        new("returned", "Items that came back", "How many removed items are in the cart again.", "items"),
        new("winner", "Winning stamp", "The device whose cart replaces the other without a merge.", string.Empty),
        new("phone-stamp", "Phone's stamp", "The stamp on the phone's cart before the sync.", string.Empty),
        new("laptop-stamp", "Laptop's stamp", "The stamp on the laptop's cart before the sync.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "The phone removes eggs, the laptop adds tea, and then they merge. What is in the cart?",
            "cart",
            [
                "{milk}", "{milk, tea}", "{milk, eggs}", "{milk, eggs, tea}",
                "{milk, jam}", "{milk, tea, jam}", "{milk, eggs, tea, jam}",
            ]),
        new("How many removed items come back?", "returned", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new CartMergeModel(settings);
        var rule = new FormulaStep(
            model.Rule,
            $"{CartMergeModel.Format(model.Phone)} and {CartMergeModel.Format(model.Laptop)} -> {model.Cart}");
        return new RunBuilder(this, settings, seed)
            .Fact("cart", new WordValue(model.Cart), rule)
            .Fact("items", new WholeValue(model.Merged.Length), rule)
            .Fact("lost-additions", new WholeValue(model.Lost.Length), new FormulaStep(
                "Items that were added, and are missing", CartMergeModel.Format(model.Lost)))
            .Fact("returned", new WholeValue(model.Returned.Length), new FormulaStep(
                "Items removed on the phone, and not added again, that are still in the cart",
                CartMergeModel.Format(model.Returned)))
            .Fact("winner", new WordValue(model.Winner is { } winner ? CartMergeTrace.GetName(winner) : "neither"))
            .Fact("phone-stamp", new WordValue(model.PhoneStamp))
            .Fact("laptop-stamp", new WordValue(model.LaptopStamp))
            .Verdict("no-addition-lost", model.Lost.IsEmpty, ExplainAdditions(model))
            .Verdict("removals-stick", model.Returned.IsEmpty, ExplainRemovals(model))
            .Verdict("no-false-conflict", !model.IsFalseConflict, ExplainConflict(model))
            .Result(model)
            .Build(CartMergeTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CartSystem(new CartMergeModel(settings)).ToModel();

    private static string ExplainAdditions(CartMergeModel model)
    {
        if (model.Lost.IsEmpty)
        {
            return $"Every addition that no one removed is in the cart {model.Cart}.";
        }

        return $"{CartMergeModel.Format(model.Lost)} was added and is not in the cart {model.Cart}.";
    }

    private static string ExplainConflict(CartMergeModel model) => model switch
    {
        { IsFalseConflict: true } => "The user has to merge, although the phone had seen the laptop's changes.",
        { AsksUser: true } => "The user has to merge, because neither device had seen the other's changes.",
        _ => "The user isn't asked to merge.",
    };

    private static string ExplainRemovals(CartMergeModel model)
    {
        if (model.Returned.IsEmpty)
        {
            return $"No removed item comes back unless it's added again: the cart is {model.Cart}.";
        }

        return $"The phone saw {CartMergeModel.Format(model.Returned)} and removed it, and it is back in {model.Cart}.";
    }
}
