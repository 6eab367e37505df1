namespace Interview.Benchmarks.Library;

/// <summary>Specifies the unit of a benchmark's return value, and its goal.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class WorkAttribute(string unit, string goal = "") : Attribute
{
    /// <summary>The plural name of the unit.</summary>
    public string Unit { get; } = unit;

    /// <summary>The goal, or empty if there is none.</summary>
    public string Goal { get; } = goal;
}
