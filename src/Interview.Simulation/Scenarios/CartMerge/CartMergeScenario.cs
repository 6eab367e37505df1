using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>A scenario that merges a shopping cart that two disconnected devices edited concurrently.</summary>
internal sealed class CartMergeScenario : IPlayableScenario
{
    internal const string Merge = "merge";
    internal const string AddsAgain = "adds-again";

    internal const string Union = "union";
    internal const string LwwPhone = "lww-phone";
    internal const string LwwLaptop = "lww-laptop";
    internal const string OrSet = "or-set";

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
            "The union of both carts, the cart with the later timestamp (the phone's or the laptop's), or a set in "
            + "which every addition has a unique tag.",
            [Union, LwwPhone, LwwLaptop, OrSet]),
        new Switch(
            AddsAgain, "Laptop adds eggs again",
            "The laptop adds eggs again while the phone is removing them.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("no-addition-lost", "An added item stays in the cart unless someone who saw it removes it."),
        new("removals-stick", "A removed item stays out unless it's added by a device that hasn't seen the removal."),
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
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "The phone removes eggs, the laptop adds tea, and then they merge. What is in the cart?",
            "cart",
            ["{milk}", "{milk, tea}", "{milk, eggs}", "{milk, eggs, tea}"]),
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
                "Items added on the laptop that are missing", CartMergeModel.Format(model.Lost)))
            .Fact("returned", new WholeValue(model.Returned.Length), new FormulaStep(
                "Items removed on the phone, and not added again, that are still in the cart",
                CartMergeModel.Format(model.Returned)))
            .Verdict("no-addition-lost", model.Lost.IsEmpty, ExplainAdditions(model))
            .Verdict("removals-stick", model.Returned.IsEmpty, ExplainRemovals(model))
            .Build(CartMergeTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CartSystem(new CartMergeModel(settings)).ToModel();

    private static string ExplainAdditions(CartMergeModel model)
    {
        if (model.Lost.IsEmpty)
        {
            return $"{CartMergeModel.Format(model.Added)} was added, and the cart is {model.Cart}.";
        }

        return $"{CartMergeModel.Format(model.Lost)} was added and is not in the cart {model.Cart}.";
    }

    private static string ExplainRemovals(CartMergeModel model)
    {
        if (model.Returned.IsEmpty)
        {
            return $"No removed item comes back unless it's added again: the cart is {model.Cart}.";
        }

        return $"The phone saw {CartMergeModel.Format(model.Returned)} and removed it, and it is back in {model.Cart}.";
    }
}
