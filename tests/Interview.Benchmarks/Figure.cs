using System.Collections.Immutable;

namespace Interview.Benchmarks;

/// <summary>A row of the results table.</summary>
/// <param name="Value">The value with its unit.</param>
/// <param name="Goals">The targets, or empty if the row is only for comparison.</param>
internal sealed record Figure(string Name, string Value, params ImmutableArray<Goal> Goals)
{
    /// <summary>The first two lines of the table.</summary>
    public const string Head = "| what | empty template | this app | goal | met |\n|---|---|---|---|---|";

    /// <summary>The empty template's value, or empty if it has no equivalent.</summary>
    public string Template { get; init; } = "";

    private string Verdict => Goals switch
    {
        [] => "",
        _ when Goals.Any(goal => goal.IsMet == false) => "no",
        _ when Goals.Any(goal => goal.IsMet is null) => "",
        _ => "yes",
    };

    /// <inheritdoc/>
    public override string ToString() =>
        $"| {Name} | {Template} | {Value} | {string.Join(", ", Goals.Select(goal => goal.Text))} | {Verdict} |";
}
