using System.Collections;

namespace Interview.Simulation.Kernel.Shapes;

/// <summary>Finds a field in which two values differ.</summary>
/// <remarks>
/// The comparison is structural, so arrays are compared by content rather than by reference. Fields marked
/// NonSerialized are ignored.
/// </remarks>
internal sealed class Difference
{
    private const int MaxDepth = 64;

    /// <summary>The objects currently being compared, to detect cycles.</summary>
    private readonly HashSet<object> _open = new(ReferenceEqualityComparer.Instance);

    private Difference()
    {
    }

    /// <summary>
    /// Returns the path and values of a differing field, such as <c>.Nodes[1].Term (1 and 2)</c>, or null.
    /// </summary>
    public static string? Between(object? left, object? right) => new Difference().Find(left, right);

    private static bool IsUnordered(Type type) => type.GetInterfaces().Any(each => each.IsGenericType
        && each.GetGenericTypeDefinition() is var open
        && (open == typeof(IReadOnlySet<>) || open == typeof(IReadOnlyDictionary<,>)));

    /// <summary>Returns a field's source name, unwrapping compiler-generated backing field names.</summary>
    private static string Plain(string name) =>
        name.StartsWith('<') ? name[1..name.IndexOf('>', StringComparison.Ordinal)] : name;

    private string? Find(object? one, object? other)
    {
        if (Equals(one, other) || (one is int[] left && other is int[] right && left.AsSpan().SequenceEqual(right)))
        {
            return null;
        }

        if (one?.GetType() is not { } type || type != other?.GetType() || one is IConvertible)
        {
            return $" ({one ?? "null"} and {other ?? "null"})";
        }

        if (_open.Count == MaxDepth || !_open.Add(one))
        {
            return null;
        }

        // A default struct such as ImmutableArray may not be enumerable, and only wraps its items anyway.
        var isCollection = type.IsArray || (!type.IsValueType && type.Namespace?.Split('.')[0] == nameof(System));
        var found = isCollection && one is IEnumerable items
            ? CompareItems([.. items.Cast<object?>()], [.. ((IEnumerable)other).Cast<object?>()], type)
            : CompareFields(one, other, Shape.Of(type));
        _open.Remove(one);
        return found;
    }

    private string? CompareFields(object left, object right, Shape shape) => shape.Fields
        .Where(field => !field.IsDefined(typeof(NonSerializedAttribute), inherit: false))
        .Select(field => Find(field.GetValue(left), field.GetValue(right)) is { } rest
            ? left is IEnumerable ? rest : $".{Plain(field.Name)}{rest}"
            : null)
        .FirstOrDefault(found => found is not null);

    private string? CompareItems(List<object?> ones, List<object?> others, Type type)
    {
        if (ones.Count != others.Count)
        {
            return $" ({ones.Count} and {others.Count} items)";
        }

        if (IsUnordered(type))
        {
            return ones.Where(item => !others.Exists(right => Find(item, right) is null))
                .Select(item => $" (only one has {item})").FirstOrDefault();
        }

        return ones.Select((item, i) => Find(item, others[i]) is { } rest ? $"[{i}]{rest}" : null)
            .FirstOrDefault(found => found is not null);
    }
}
