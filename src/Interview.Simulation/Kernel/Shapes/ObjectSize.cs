using System.Runtime.CompilerServices;

namespace Interview.Simulation.Kernel.Shapes;

/// <summary>Adds up the bytes of the objects that a value refers to, as a 64-bit process lays them out.</summary>
internal static class ObjectSize
{
    private const int HeaderBytes = 16;
    private const int WordBytes = 8;

    /// <summary>Up to this size, it's cheaper to count a shared object twice than to track visited objects.</summary>
    private const int MaxUntrackedBytes = 1_024;

    private const int MaxUntrackedDepth = 32;

    /// <summary>For each system or node, the objects that all its states may share.</summary>
    private static readonly ConditionalWeakTable<object, HashSet<object>> Constants = [];

    /// <summary>Estimates the total size of the objects that a value references, in bytes.</summary>
    /// <param name="owner">The system or node that created the value.</param>
    /// <param name="constant">Returns the root of the owner's shared objects, which aren't counted.</param>
    public static int Measure<T, TOwner>(in T value, TOwner owner, Func<TOwner, object?> constant)
        where TOwner : class
    {
        if (!RuntimeHelpers.IsReferenceOrContainsReferences<T>() || value is null)
        {
            return 0;
        }

        var boxed = (object)value;
        var bytes = 0L;
        if (!TryAddUntracked(boxed, ref bytes, depth: 0))
        {
            bytes = Walk(boxed, [with(ReferenceEqualityComparer.Instance)], ConstantsOf(owner, constant));
        }

        return (int)Math.Min(bytes, int.MaxValue / 2);
    }

    private static HashSet<object> ConstantsOf<TOwner>(TOwner owner, Func<TOwner, object?> constant)
        where TOwner : class
    {
        if (!Constants.TryGetValue(owner, out var known))
        {
            known = [with(ReferenceEqualityComparer.Instance)];
            Walk(constant(owner), known, skipped: []);
            Constants.AddOrUpdate(owner, known);
        }

        return known;
    }

    private static bool TryAddUntracked(object? value, ref long bytes, int depth)
    {
        if (value is null)
        {
            return true;
        }

        var shape = Shape.Of(value.GetType());
        bytes += ShallowSize(value, shape);
        if (bytes > MaxUntrackedBytes || depth >= MaxUntrackedDepth)
        {
            return false;
        }

        foreach (var link in shape.Links)
        {
            if (!TryAddUntracked(link.GetValue(value), ref bytes, depth + 1))
            {
                return false;
            }
        }

        if (shape.HasLinkedItems)
        {
            foreach (var item in (Array)value)
            {
                if (!TryAddUntracked(item, ref bytes, depth + 1))
                {
                    return false;
                }
            }
        }

        return true;
    }

    private static long Walk(object? root, HashSet<object> visited, HashSet<object> skipped)
    {
        var pending = new Stack<object?>([root]);
        var bytes = 0L;
        while (pending.TryPop(out var value))
        {
            if (value is null)
            {
                continue;
            }

            if (value is not ValueType && (skipped.Contains(value) || !visited.Add(value)))
            {
                continue;
            }

            var shape = Shape.Of(value.GetType());
            bytes += ShallowSize(value, shape);
            foreach (var link in shape.Links)
            {
                pending.Push(link.GetValue(value));
            }

            if (shape.HasLinkedItems)
            {
                foreach (var item in (Array)value)
                {
                    pending.Push(item);
                }
            }
        }

        return bytes;
    }

    /// <summary>Returns an object's shallow size, or 0 for a struct, which is counted with its container.</summary>
    private static long ShallowSize(object value, Shape shape)
    {
        if (shape.IsValue)
        {
            return 0;
        }

        var bytes = value switch
        {
            // A string stores its length, its characters, and a terminating null character.
            string text => HeaderBytes + sizeof(int) + (sizeof(char) * (text.Length + 1L)),
            Array array => HeaderBytes + WordBytes + (array.LongLength * shape.ItemBytes),
            _ => HeaderBytes + Math.Max(shape.Bytes, WordBytes),
        };
        return RoundUpToWord(bytes);
    }

    private static long RoundUpToWord(long bytes) => (bytes + WordBytes - 1) / WordBytes * WordBytes;
}
