namespace Interview.Simulation.Races;

/// <summary>A race scenario's result: for each fact and broken invariant, an order whose own ending shows it.</summary>
/// <param name="Example">The order to show if nothing is asked: one with the worst ending.</param>
/// <param name="Orders">The orders, by the name of a fact or an invariant.</param>
public sealed record RaceWitnesses(Sequence<int> Example, IReadOnlyDictionary<string, Sequence<int>> Orders)
{
    /// <summary>Returns the order for the first of these names that has one, or else the example.</summary>
    public Sequence<int> Find(IEnumerable<string> names) =>
        names.FirstOrDefault(Orders.ContainsKey) is { } name ? Orders[name] : Example;
}
