using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation;

/// <summary>A computed value with its step-by-step derivation.</summary>
/// <param name="Value">The result.</param>
/// <param name="Steps">The derivation steps, in order; never empty.</param>
/// <typeparam name="T">The result type.</typeparam>
public readonly record struct Explained<T>(T Value, ImmutableArray<FormulaStep> Steps)
{
    /// <summary>Formats the value and its steps' formulas, such as <c>2 [N - W = 5 - 3 = 2]</c>.</summary>
    public override string ToString()
    {
        var formulas = Steps.IsDefault ? [] : Steps.Select(step => step.Formula);
        return string.Create(CultureInfo.InvariantCulture, $"{Value} [{string.Join("; ", formulas)}]");
    }
}

/// <summary>One line of a derivation.</summary>
/// <param name="Text">The step's description, such as "Read sets that avoid every written replica".</param>
/// <param name="Formula">The formula with values substituted, such as <c>C(3 - 1, 1) = 2</c>.</param>
public sealed record FormulaStep(string Text, string Formula);
