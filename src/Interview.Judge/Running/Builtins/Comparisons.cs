using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Equality, order, and membership.</summary>
internal static class Comparisons
{
    /// <summary>For two different values, whether their tags alone show that they aren't equal.</summary>
    public static bool DifferByTag(Value left, Value right)
    {
        if (left.Tag == Tag.Object || right.Tag == Tag.Object)
        {
            return false;
        }

        if (left.Tag == right.Tag)
        {
            return left.Tag != Tag.Float;
        }

        return !left.IsNumber || !right.IsNumber;
    }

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

        return left == right || m.HaveEqualContents(left, right);
    }

    /// <summary>Compares two numbers or two strings. Returns null for other types and for NaN.</summary>
    public static int? CompareScalars(this Machine m, Value left, Value right)
    {
        if (left.Tag == Tag.Text && right.Tag == Tag.Text)
        {
            m.Budget.Spend(m.ToText(left).Length / 32);
            return CodePoints.Compare(m.ToText(left), m.ToText(right));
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
        var kind = m.Heap.GetKind(left);
        var answer = m.CallOverload(left, Operators.GetMethodName(op), right, Operators.GetMethodName(Mirror(op)));
        if (answer.IsSet)
        {
            return m.IsTrue(answer);
        }

        var lengthOrder = m.HasLength(left) && m.HasLength(right) ? m.GetLength(left).CompareTo(m.GetLength(right)) : 0;
        if (kind is Kind.List or Kind.Deque or Kind.Tuple && kind == m.Heap.GetKind(right))
        {
            var at = m.FindFirstDifference(left, right);
            return at < m.GetLength(left) && at < m.GetLength(right)
                ? m.Compare(op, m.ItemAt(left, at), m.ItemAt(right, at))
                : Holds(op, lengthOrder);
        }

        if (m.IsSetLike(left) && m.IsSetLike(right))
        {
            var asksForSubset = op is Operator.Less or Operator.LessOrEqual;
            return Holds(op, lengthOrder) && (asksForSubset ? m.IsSubset(left, right) : m.IsSubset(right, left));
        }

        // Two numbers only get this far if one is NaN, which has no order.
        if (left.IsNumber && right.IsNumber)
        {
            return false;
        }

        return m.IsTrue(m.OperateUnwrapped(op, left, right));
    }

    public static bool Contains(this Machine m, Value container, Value item)
    {
        switch (m.Heap.GetKind(container))
        {
            case Kind.Dict or Kind.Set:
                return m.Has(container, item);
            case Kind.Range when item.IsInt:
                var offset = m.ToIndex(item) - m.ToIndex(m.Heap[container, HeapField.Range.Start]);
                var step = m.ToIndex(m.Heap[container, HeapField.Range.Step]);
                return offset % step == 0 && offset / step >= 0 && offset / step < m.GetLength(container);
            case Kind.Immediate when container.Tag == Tag.Text:
                return m.Search(m.ToText(container), m.ToText(item)) >= 0;
            default:
                return Array.Exists(m.Materialize(container), each => m.AreSame(each, item));
        }
    }

    public static bool IsSetLike(this Machine m, Value value) => m.Heap.GetKind(value) switch
    {
        Kind.Set => true,
        Kind.View => m.Heap[value, HeapField.View.Part].Payload != HeapField.ViewPart.Values,
        _ => false,
    };

    public static bool IsSubset(this Machine m, Value part, Value whole) =>
        Array.TrueForAll(m.Materialize(part), item => m.Contains(whole, item));

    /// <summary>A stable merge sort that, like Python's, only asks "less than".</summary>
    public static Value[] MergeSort(this Machine m, Value[] items, Value key, Value reverse)
    {
        m.Budget.Spend(20 + (items.Length * 20));
        var isReversed = reverse.IsSet && m.IsTrue(reverse);
        var keys = key.IsGiven ? Array.ConvertAll(items, item => m.CallQuietly(key, item)) : items;
        bool Precedes(int index, int other) => isReversed
            ? m.Compare(Operator.Less, keys[other], keys[index])
            : m.Compare(Operator.Less, keys[index], keys[other]);

        int[] Sort(int[] indexes)
        {
            if (indexes.Length < 2)
            {
                return indexes;
            }

            var first = Sort(indexes[..(indexes.Length / 2)]);
            var second = Sort(indexes[(indexes.Length / 2)..]);
            var i = 0;
            var j = 0;
            for (var at = 0; at < indexes.Length; at++)
            {
                if (i == first.Length || (j < second.Length && Precedes(second[j], first[i])))
                {
                    indexes[at] = second[j++];
                }
                else
                {
                    indexes[at] = first[i++];
                }
            }

            return indexes;
        }

        return Array.ConvertAll(Sort([.. Enumerable.Range(0, items.Length)]), index => items[index]);
    }

    private static bool HaveEqualContents(this Machine m, Value left, Value right)
    {
        if (m.IsSetLike(left) && m.IsSetLike(right))
        {
            return m.GetLength(left) == m.GetLength(right) && m.IsSubset(left, right);
        }

        var kind = m.Heap.GetKind(left);
        if (kind != m.Heap.GetKind(right))
        {
            return false;
        }

        return kind switch
        {
            Kind.Dict => m.GetLength(left) == m.GetLength(right) && m.HasAllEntries(right, left),
            Kind.Method => m.Heap.GetFields(left).SequenceEqual(m.Heap.GetFields(right)),
            Kind.List or Kind.Deque or Kind.Tuple or Kind.Range =>
                m.GetLength(left) == m.GetLength(right) && m.FindFirstDifference(left, right) == m.GetLength(left),
            _ => false,
        };
    }

    /// <summary>Whether a dict has each key of another one, with the same value.</summary>
    private static bool HasAllEntries(this Machine m, Value dict, Value other) => m.GetItems(other).ToArray().Chunk(2)
        .All(entry => m.Get(dict, entry[0]) is { IsSet: true } value && m.AreSame(entry[1], value));

    /// <summary>The comparison that gives the same answer if the operands are swapped.</summary>
    private static Operator Mirror(Operator op) => op switch
    {
        Operator.Less => Operator.Greater,
        Operator.LessOrEqual => Operator.GreaterOrEqual,
        Operator.Greater => Operator.Less,
        _ => Operator.LessOrEqual,
    };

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
