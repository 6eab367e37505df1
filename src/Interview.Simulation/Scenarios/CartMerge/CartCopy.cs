using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>One device's cart, with every kind of stamp that it could carry.</summary>
/// <param name="Items">The items, with the tags that an OR-set needs.</param>
/// <param name="Vector">How many of each device's edits it includes.</param>
/// <param name="Counter">One more than the counter of the cart that was edited, as in a Lamport clock.</param>
/// <param name="Minute">The time of the last edit on its device's clock, in minutes after 10:00.</param>
internal sealed record CartCopy(OrSet<string> Items, VersionVector Vector, int Counter, int Minute)
{
    public const int Phone = 1;
    public const int Laptop = 2;

    public static CartCopy Start { get; } = new(
        new OrSet<string>().Add(Phone, "milk").Add(Phone, "eggs"), VersionVector.Empty, Counter: 0, Minute: 0);

    public CartCopy Add(int device, string item, int minute) => Edit(device, Items.Add(device, item), minute);

    public CartCopy Remove(int device, string item, int minute) => Edit(device, Items.Remove(item), minute);

    /// <summary>Returns the numbers that a sync can compare. A vector has the phone's first.</summary>
    public ImmutableArray<long> GetStamp(string kind) => kind switch
    {
        CartMergeScenario.WallClock => [Minute],
        CartMergeScenario.Counter => [Counter],
        CartMergeScenario.Vector => [Vector[Phone], Vector[Laptop]],
        _ => [],
    };

    public string FormatStamp(string kind) => kind switch
    {
        CartMergeScenario.WallClock => $"10:{Minute:00}",
        CartMergeScenario.Counter => $"v{Counter}",
        CartMergeScenario.Vector => $"({Vector[Phone]}, {Vector[Laptop]})",
        _ => CartMergeScenario.NoStamp,
    };

    private CartCopy Edit(int device, OrSet<string> items, int minute) =>
        new(items, Vector.Increment(device), Counter + 1, minute);
}
