using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>A transaction over lists: it appends numbers to lists and reads whole lists.</summary>
/// <param name="Name">The transaction's name, such as <c>T1</c>.</param>
/// <param name="End">How it ended: committed (returned), aborted (failed) or unknown.</param>
/// <param name="Steps">The transaction's reads and appends, in order.</param>
public sealed record Transaction(string Name, OperationEnd End, ImmutableArray<ListStep> Steps);

/// <summary>One step of a transaction.</summary>
/// <param name="Key">The name of the list.</param>
public closed record ListStep(string Key);

/// <summary>A transaction step that appends a number to a list.</summary>
/// <param name="Key">The name of the list.</param>
/// <param name="Value">The number; no other step of the history appends it to the same list.</param>
public sealed record AppendStep(string Key, int Value) : ListStep(Key);

/// <summary>A transaction step that reads a whole list.</summary>
/// <param name="Key">The name of the list.</param>
/// <param name="Values">The list's values, in order.</param>
public sealed record ReadStep(string Key, ImmutableArray<int> Values) : ListStep(Key)
{
    /// <summary>The list as <c>[1 2]</c>.</summary>
    public string Text => $"[{string.Join(' ', Values)}]";

    /// <inheritdoc/>
    public bool Equals(ReadStep? other) =>
        other is not null && base.Equals(other) && Values.AsSpan().SequenceEqual(other.Values.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => Values.Length;
}
