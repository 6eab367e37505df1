namespace Interview.Simulation.Scenarios;

/// <summary>A scenario whose variables or statements have other names on a page than in its model.</summary>
/// <remarks>Stories refer to events by the model's variables, and drills show statements as code.</remarks>
public interface IHasDisplayNames
{
    /// <summary>The text for each variable and statement, by its form in the model. Empty text hides it.</summary>
    IEnumerable<(string Code, string Text)> DisplayNames { get; }
}
