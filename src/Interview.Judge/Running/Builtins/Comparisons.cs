using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Equality, order, and membership.</summary>
internal static class Comparisons
{
    /// <summary>For two different values, whether their tags alone show that they aren't equal.</summary>
    public static bool DifferByTag(Value left, Value right) =>
        (left.Tag == right.Tag && left.Tag is not (Tag.Object or Tag.Float))
        || (left.Tag != Tag.Object && right.Tag != Tag.Object && !(left.IsNumber && right.IsNumber));

    /// <summary>Whether containers count two items as the same: they're identical or equal.</summary>
    public static bool AreSame(this Machine m, Value left, Value right) => left == right || m.AreEqual(left, right);

    public static bool AreEqual(this Machine m, Value left, Value right)
    {
        m.Budget.Spend(1);
        if (left.Tag != Tag.Object && right.Tag != Tag.Object)
        {
            m.RequireAvailable(left);
            m.RequireAvailable(right);
            return left.IsNumber && right.IsNumber ? m.CompareScalars(left, right) == 0 : left == right;
        }

        using var nested = m.Nest();
        if (m.CallOverload(left, "__eq__", right, "__eq__") is { IsSet: true } answer)
        {
            return m.IsTrue(answer);
        }

        return (m.Heap.GetKind(left), m.Heap.GetKind(right)) switch
        {
            _ when left == right => true,
            _ when m.IsSetLike(left) && m.IsSetLike(right) =>
                m.GetLength(left) == m.GetLength(right) && m.IsSubset(left, right),
            (Kind.Dict, Kind.Dict) => m.GetLength(left) == m.GetLength(right)
                && m.GetItems(left).ToArray().Chunk(2).All(
                entry => m.Get(right, entry[0]) is { IsSet: true } value && m.AreSame(entry[1], value)),
            (Kind.Method, Kind.Method) => m.Heap.GetFields(left).SequenceEqual(m.Heap.GetFields(right)),
            (Kind.List or Kind.Deque or Kind.Tuple or Kind.Range, var kind) when kind == m.Heap.GetKind(left) =>
                m.GetLength(left) == m.GetLength(right) && m.FindFirstDifference(left, right) == m.GetLength(left),
            _ => false,
        };
    }

    /// <summary>Compares two numbers or two strings. Returns null for other types and for NaN.</summary>
    public static int? CompareScalars(this Machine m, Value left, Value right)
    {
        if (left.Tag == Tag.Text && right.Tag == Tag.Text)
        {
            m.Budget.Spend(m.ToText(left).Length / 32);
            return string.CompareOrdinal(m.ToText(left), m.ToText(right));
        }

        if (!left.IsNumber || !right.IsNumber)
        {
            return null;
        }

        if (left.IsInt && right.IsInt)
        {
            return m.ToInteger(left).CompareTo(m.ToInteger(right));
        }

        if (double.IsNaN(m.ToDouble(left)) || double.IsNaN(m.ToDouble(right)))
        {
            return null;
        }

        return m.ToDouble(left).CompareTo(m.ToDouble(right));
    }

    /// <summary>Evaluates <c>&lt;</c>, <c>&lt;=</c>, <c>&gt;</c>, or <c>&gt;=</c>.</summary>
    public static bool Compare(this Machine m, Operator op, Value left, Value right)
    {
        m.Budget.Spend(2);
        if (m.CompareScalars(left, right) is { } order)
        {
            return Holds(op, order);
        }

        using var nested = m.Nest();
        var mirrored = Operator.Less + ((op - Operator.Less) ^ 2);
        var kind = m.Heap.GetKind(left);
        if (m.CallOverload(
            left, Operators.GetMethodName(op), right, Operators.GetMethodName(mirrored)) is { IsSet: true } answer)
        {
            return m.IsTrue(answer);
        }

        var lengths = m.HasLength(left) && m.HasLength(right) ? m.GetLength(left).CompareTo(m.GetLength(right)) : 0;
        if (kind is Kind.List or Kind.Deque or Kind.Tuple && kind == m.Heap.GetKind(right))
        {
            var at = m.FindFirstDifference(left, right);
            return at < m.GetLength(left) && at < m.GetLength(right)
                ? m.Compare(op, m.ItemAt(left, at), m.ItemAt(right, at))
                : Holds(op, lengths);
        }

        if (m.IsSetLike(left) && m.IsSetLike(right))
        {
            return Holds(op, lengths) && (op < Operator.Greater ? m.IsSubset(left, right) : m.IsSubset(right, left));
        }

        return !(left.IsNumber && right.IsNumber) && m.IsTrue(m.OperateUnwrapped(op, left, right));
    }

    public static bool Contains(this Machine m, Value container, Value item)
    {
        switch (m.Heap.GetKind(container))
        {
            case Kind.Dict or Kind.Set:
                return m.Has(container, item);
            case Kind.Range when item.IsInt:
                var offset = m.ToIndex(item) - m.ToIndex(m.Heap[container, 0]);
                var step = m.ToIndex(m.Heap[container, 2]);
                return offset % step == 0 && offset / step >= 0 && offset / step < m.GetLength(container);
            case Kind.Immediate when container.Tag == Tag.Text:
                return m.Search(m.ToText(container), m.ToText(item)) >= 0;
            default:
                return Array.Exists(m.Materialize(container), each => m.AreSame(each, item));
        }
    }

    public static bool IsSetLike(this Machine m, Value value) =>
        m.Heap.GetKind(value) == Kind.Set || (m.Heap.GetKind(value) == Kind.View && m.Heap[value, 1].Payload != 1);

    public static bool IsSubset(this Machine m, Value part, Value whole) =>
        Array.TrueForAll(m.Materialize(part), item => m.Contains(whole, item));

    /// <summary>A stable merge sort that, like Python's, only asks "less than".</summary>
    public static Value[] MergeSort(this Machine m, Value[] items, Value key, Value reverse)
    {
        m.Budget.Spend(20 + (items.Length * 20));
        var isReversed = reverse.IsSet && m.IsTrue(reverse);
        var keys = key.IsGiven ? Array.ConvertAll(items, item => m.CallQuietly(key, item)) : items;
        int[] Sort(int[] places)
        {
            if (places.Length < 2)
            {
                return places;
            }

            var first = Sort(places[..(places.Length / 2)]);
            var second = Sort(places[(places.Length / 2)..]);
            for (int i = 0, j = 0; i + j < places.Length;)
            {
                var takesSecond = i == first.Length || (j < second.Length && (isReversed
                    ? m.Compare(Operator.Less, keys[first[i]], keys[second[j]])
                    : m.Compare(Operator.Less, keys[second[j]], keys[first[i]])));
                places[i + j] = takesSecond ? second[j++] : first[i++];
            }

            return places;
        }

        return Array.ConvertAll(Sort([.. Enumerable.Range(0, items.Length)]), place => items[place]);
    }

    private static bool Holds(Operator op, int order) => op switch
    {
        Operator.Less => order < 0,
        Operator.LessOrEqual => order <= 0,
        Operator.Greater => order > 0,
        _ => order >= 0,
    };

    private static long FindFirstDifference(this Machine m, Value left, Value right)
    {
        var at = 0L;
        while (at < m.GetLength(left) && at < m.GetLength(right) && m.AreSame(m.ItemAt(left, at), m.ItemAt(right, at)))
        {
            m.Budget.Spend(3);
            at++;
        }

        return at;
    }
}
