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
    public string GetUnit(string number)
    {
        // Symbols such as "s" and "MB/s" may end in an s, but aren't plurals.
        var isSymbol = Unit.Length <= 2 || Unit.Contains('/', StringComparison.Ordinal);
        if (number != "1" || isSymbol)
        {
            return Unit;
        }

        if (Unit.EndsWith("ies", StringComparison.Ordinal))
        {
            return $"{Unit[..^3]}y";
        }

        if (Unit.EndsWith("shes", StringComparison.Ordinal))
        {
            return Unit[..^2];
        }

        if (Unit.EndsWith('s'))
        {
            return Unit[..^1];
        }

        return Unit;
    }
}
