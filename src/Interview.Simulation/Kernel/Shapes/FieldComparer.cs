using System.Collections;

namespace Interview.Simulation.Kernel.Shapes;

/// <summary>Finds a field in which two values differ.</summary>
/// <remarks>
/// The comparison is structural, so arrays are compared by content rather than by reference. Fields marked
/// NonSerialized are ignored.
/// </remarks>
internal sealed class FieldComparer
{
    private const int MaxDepth = 64;

    /// <summary>The objects currently being compared, to detect cycles.</summary>
    private readonly HashSet<object> _inProgress = [with(ReferenceEqualityComparer.Instance)];

    private FieldComparer()
    {
    }

    /// <summary>
    /// Returns the path and values of a differing field, such as <c>.Nodes[1].Term (1 and 2)</c>, or null.
    /// </summary>
    public static string? Between(object? left, object? right) => new FieldComparer().Find(left, right);

    private static bool IsUnordered(Type type) => type.GetInterfaces()
        .Where(implemented => implemented.IsGenericType)
        .Select(implemented => implemented.GetGenericTypeDefinition())
        .Any(definition => definition == typeof(IReadOnlySet<>) || definition == typeof(IReadOnlyDictionary<,>));

    private static bool AreEqualArrays(object? left, object? right) =>
        left is int[] leftItems && right is int[] rightItems && leftItems.AsSpan().SequenceEqual(rightItems);

    /// <summary>Returns a field's source name, unwrapping compiler-generated backing field names.</summary>
    private static string GetSourceName(string name) =>
        name.StartsWith('<') ? name[1..name.IndexOf('>', StringComparison.Ordinal)] : name;

    private string? Find(object? left, object? right)
    {
        if (Equals(left, right) || AreEqualArrays(left, right))
        {
            return null;
        }

        if (left is null or IConvertible || right is null || left.GetType() != right.GetType())
        {
            return $" ({left ?? "null"} and {right ?? "null"})";
        }

        if (_inProgress.Count == MaxDepth || !_inProgress.Add(left))
        {
            return null;
        }

        // A default struct such as ImmutableArray may not be enumerable, and only wraps its items anyway.
        var type = left.GetType();
        var isCollection = type.IsArray || (!type.IsValueType && type.Namespace?.Split('.')[0] == nameof(System));
        var found = isCollection && left is IEnumerable items
            ? CompareItems([.. items.Cast<object?>()], [.. ((IEnumerable)right).Cast<object?>()], type)
            : CompareFields(left, right, Shape.Of(type));
        _inProgress.Remove(left);
        return found;
    }

    private string? CompareFields(object left, object right, Shape shape)
    {
        foreach (var field in shape.Fields)
        {
            if (field.IsDefined(typeof(NonSerializedAttribute), inherit: false))
            {
                continue;
            }

            var difference = Find(field.GetValue(left), field.GetValue(right));
            if (difference is not null)
            {
                return left is IEnumerable ? difference : $".{GetSourceName(field.Name)}{difference}";
            }
        }

        return null;
    }

    private string? CompareItems(List<object?> leftList, List<object?> rightList, Type type)
    {
        if (leftList.Count != rightList.Count)
        {
            return $" ({leftList.Count} and {rightList.Count} items)";
        }

        if (IsUnordered(type))
        {
            return leftList
                .Where(item => !rightList.Exists(candidate => Find(item, candidate) is null))
                .Select(item => $" (only one has {item})")
                .FirstOrDefault();
        }

        for (var i = 0; i < leftList.Count; i++)
        {
            var difference = Find(leftList[i], rightList[i]);
            if (difference is not null)
            {
                return $"[{i}]{difference}";
            }
        }

        return null;
    }
}
