namespace Interview.Benchmarks;

/// <summary>A row of the results table.</summary>
/// <param name="Value">The value with its unit.</param>
internal sealed record Figure(string Name, string Value)
{
    /// <summary>The first two lines of the table.</summary>
    public const string Head = "| what | empty template | this app |\n|---|---|---|";

    /// <summary>The empty template's value, or empty if it has no equivalent.</summary>
    public string Template { get; init; } = "";

    /// <inheritdoc/>
    public override string ToString() => $"| {Name} | {Template} | {Value} |";
}
