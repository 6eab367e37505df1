namespace Interview.Simulation.Scenarios;

/// <summary>The name, description, and unit of a result that a scenario computes.</summary>
/// <param name="Name">The name that question files use, such as <c>overlap</c>.</param>
/// <param name="Label">The name that a learner sees.</param>
/// <param name="Meaning">A one-sentence description of the result.</param>
/// <param name="Unit">The unit in the plural, or empty.</param>
public sealed record FactDefinition(string Name, string Label, string Meaning, string Unit)
{
    /// <summary>Returns the unit to display after a number: singular for <c>1</c>, plural otherwise.</summary>
    /// <param name="number">The formatted number.</param>
    public string UnitOf(string number) =>
        number != "1" || Unit.Length <= 2 || Unit.Contains('/', StringComparison.Ordinal) ? Unit
        : Unit.EndsWith("ies", StringComparison.Ordinal) ? $"{Unit[..^3]}y"
        : Unit.EndsWith("shes", StringComparison.Ordinal) ? Unit[..^2]
        : Unit.EndsWith('s') ? Unit[..^1]
        : Unit;
}
