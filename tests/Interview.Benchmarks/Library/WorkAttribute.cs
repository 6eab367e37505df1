namespace Interview.Benchmarks.Library;

/// <summary>Specifies the unit of a benchmark's return value.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class WorkAttribute(string unit) : Attribute
{
    /// <summary>The plural name of the unit.</summary>
    public string Unit { get; } = unit;
}
