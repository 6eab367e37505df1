using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories.Models;

/// <summary>
/// The sequential specification of many named objects of one type. With registers, this is a key-value store.
/// </summary>
/// <param name="each">The sequential specification of one object.</param>
/// <typeparam name="TState">The state type of one object.</typeparam>
public sealed class ObjectsModel<TState>(ISequentialModel<TState, Request, string> each)
    : ISequentialModel<ObjectStates<TState>, Request, string>
    where TState : IEquatable<TState>
{
    /// <inheritdoc/>
    public ObjectStates<TState> Initial { get; } = new([]);

    /// <inheritdoc/>
    public string Apply(in ObjectStates<TState> state, in Request operation, out ObjectStates<TState> next)
    {
        var index = state.IndexOf(operation.Key);
        var before = index >= 0 ? state.Objects[index].State : each.Initial;
        var result = each.Apply(before, operation, out var after);
        next = after.Equals(before) ? state : state.With(index, operation.Key, after);
        return result;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in ObjectStates<TState> state)
    {
        // An object that returns to its initial state stays listed. This wastes a cache entry but can't change the
        // result.
        var digest = new Fingerprint();
        foreach (var (name, value) in state.Objects)
        {
            digest.Add(name).Add(unchecked((long)each.Fingerprint(value)));
        }

        return digest.Value;
    }

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen) =>
        string.Equals(operation.Key, seen.Input.Key, StringComparison.Ordinal) && each.Explains(operation, seen);

    /// <inheritdoc/>
    public bool ChangesNothing(in Request operation, string result) => each.ChangesNothing(operation, result);
}

/// <summary>The states of the objects that were changed, by name in ordinal order.</summary>
/// <param name="Objects">The names and states.</param>
/// <typeparam name="TState">The state type of one object.</typeparam>
public readonly record struct ObjectStates<TState>(ImmutableArray<(string Name, TState State)> Objects)
    : IEquatable<ObjectStates<TState>>
    where TState : IEquatable<TState>
{
    /// <inheritdoc/>
    public bool Equals(ObjectStates<TState> other) => Objects.AsSpan().SequenceEqual(other.Objects.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => Objects.Length;

    /// <summary>Returns a name's index, or the bitwise complement of its insertion point.</summary>
    internal int IndexOf(string name)
    {
        var low = 0;
        var high = Objects.Length - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var order = string.CompareOrdinal(Objects[middle].Name, name);
            if (order == 0)
            {
                return middle;
            }

            if (order < 0)
            {
                low = middle + 1;
            }
            else
            {
                high = middle - 1;
            }
        }

        return ~low;
    }

    internal ObjectStates<TState> With(int index, string name, TState state) => index >= 0
        ? new(Objects.SetItem(index, (name, state)))
        : new(Objects.Insert(~index, (name, state)));
}
