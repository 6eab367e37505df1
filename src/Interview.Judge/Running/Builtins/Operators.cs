using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Evaluates binary operators for each kind of operand.</summary>
internal static class Operators
{
    // Symbols and Methods are both indexed by Operator.
    private static readonly string[] Symbols =
        ["+", "-", "*", "/", "//", "%", "**", "<<", ">>", "&", "|", "^", "<", "<=", ">", ">="];

    private static readonly string[] Methods =
    [
        "__add__", "__sub__", "__mul__", "__truediv__", "__floordiv__", "__mod__", "__pow__", "__lshift__",
        "__rshift__", "__and__", "__or__", "__xor__", "__lt__", "__le__", "__gt__", "__ge__",
    ];

    public static string GetMethodName(Operator op) => Methods[(int)op];

    public static Value Operate(this Machine m, Operator op, Value left, Value right, bool inPlace = false) => op switch
    {
        Operator.Equal => m.AreEqual(left, right),
        Operator.NotEqual => m.EvaluateNotEqual(left, right),
        Operator.In => m.Contains(right, left),
        Operator.NotIn => !m.Contains(right, left),
        Operator.Less or Operator.LessOrEqual or Operator.Greater or Operator.GreaterOrEqual =>
            m.Compare(op, left, right),
        _ when left.IsNumber && right.IsNumber => m.Calculate(op, left, right),
        _ => m.Combine(op, left, right, inPlace),
    };

    /// <summary>
    /// Calls the left operand's special method, or else the right's reflected one. Returns unset if neither applies.
    /// </summary>
    public static Value CallOverload(this Machine m, Value left, string method, Value right, string reflected) =>
        m.CallMethod(left, method, right) is { IsSet: true } answer ? answer : m.CallMethod(right, reflected, left);

    public static PythonException Unsupported(this Machine m, Operator op, Value left, Value right)
    {
        m.RequireOperator(right, GetReflectedMethodName(op));
        var operands = $"'{m.GetClass(left).Name}' and '{m.GetClass(right).Name}'";
        return m.NoOperator(left, GetMethodName(op), $"'{Symbols[(int)op]}' isn't supported between {operands}");
    }

    /// <summary>Applies an operator to the values behind named tuples or enum members.</summary>
    public static Value OperateUnwrapped(this Machine m, Operator op, Value left, Value right)
    {
        using var nested = m.Nest();
        if (m.Unwrap(left) != left || m.Unwrap(right) != right)
        {
            return m.Operate(op, m.Unwrap(left), m.Unwrap(right));
        }

        throw m.Unsupported(op, left, right);
    }

    /// <summary>The items of a union, an intersection, or a difference of a set and any iterable.</summary>
    public static Value[] ApplySetOperator(this Machine m, Operator op, Value left, Value right)
    {
        var other = m.NewSet(m.Types.Set, m.Materialize(right));
        var fromLeft = m.Materialize(left).Where(item => op switch
        {
            Operator.Or => true,
            Operator.And => m.Has(other, item),
            _ => !m.Has(other, item),
        });
        if (op is not (Operator.Or or Operator.Xor))
        {
            return [.. fromLeft];
        }

        var fromRight = m.Materialize(other).Where(item => !m.Contains(left, item));
        return [.. fromLeft, .. fromRight];
    }

    public static Value Refill(this Machine m, Value set, Value[] items)
    {
        m.Splice(set, 0, m.GetItems(set).Length);
        m.Include(set, items);
        return set;
    }

    /// <summary>Returns the name of the right operand's method, such as <c>__radd__</c>.</summary>
    private static string GetReflectedMethodName(Operator op) => "__r" + GetMethodName(op)[2..];

    /// <summary>Returns the name of an augmented assignment's method, such as <c>__iadd__</c>.</summary>
    private static string GetInPlaceMethodName(Operator op) => "__i" + GetMethodName(op)[2..];

    private static Value EvaluateNotEqual(this Machine m, Value left, Value right)
    {
        var answer = m.CallOverload(left, "__ne__", right, "__ne__");
        return answer.IsSet ? answer : !m.AreEqual(left, right);
    }

    /// <summary>Calls an operand's special method. Returns unset if it's missing or not implemented.</summary>
    private static Value CallMethod(this Machine m, Value of, string method, Value other)
    {
        var hook = m.FindHook(of, method);
        if (!hook.IsSet)
        {
            return Value.Unset;
        }

        var answer = m.CallQuietly(hook, of, other);
        return answer == Value.NotImplemented ? Value.Unset : answer;
    }

    private static Value Combine(this Machine m, Operator op, Value left, Value right, bool inPlace)
    {
        if (m.HasAttributes(left) || m.HasAttributes(right))
        {
            var method = GetMethodName(op);
            if (inPlace && m.CallMethod(left, GetInPlaceMethodName(op), right) is { IsSet: true } changed)
            {
                return changed;
            }

            if (m.CallOverload(left, method, right, GetReflectedMethodName(op)) is { IsSet: true } answer)
            {
                return answer;
            }
        }

        return m.CombineBuiltIns(op, left, right, inPlace);
    }

    private static Value CombineBuiltIns(this Machine m, Operator op, Value left, Value right, bool inPlace)
    {
        var kind = m.Heap.GetKind(left);
        var mutatesLeft = inPlace && m.IsMutableContainer(left);
        return op switch
        {
            Operator.Modulo when left.Tag == Tag.Text => m.Pool.Text(m.Interpolate(m.ToText(left), m.Unwrap(right))),
            Operator.Add when left.Tag == Tag.Text && right.Tag == Tag.Text =>
                m.Pool.Text(m.ToText(left) + m.ToText(right)),
            Operator.Add when mutatesLeft && kind is Kind.List or Kind.Deque => m.Extend(left, m.Materialize(right)),
            Operator.Add when m.IsSequence(left) && kind == m.Heap.GetKind(right) && right.Tag == Tag.Object =>
                m.NewSequence(m.GetClass(left), [.. m.GetItems(left), .. m.GetItems(right)]),
            Operator.Multiply when right.IsInt && m.IsSequence(left) => m.Repeat(left, right, mutatesLeft),
            Operator.Multiply when left.IsInt && m.IsSequence(right) => m.Repeat(right, left, inPlace: false),
            Operator.Subtract or Operator.And or Operator.Or or Operator.Xor
                when m.IsSetLike(left) && (kind == Kind.View || m.IsSetLike(right)) =>
                m.Refill(mutatesLeft ? left : m.NewSet(m.GetClass(left), []), m.ApplySetOperator(op, left, right)),
            Operator.Or when kind == Kind.Dict && (mutatesLeft || m.Heap.GetKind(right) == Kind.Dict) =>
                m.Merge(mutatesLeft ? left : m.NewDict(m.GetItems(left).ToArray()), right),
            Operator.Or when m.IsTypeUnion(left, right) => m.NewTuple(m.NoneToClass(left), m.NoneToClass(right)),
            _ => m.OperateUnwrapped(op, left, right),
        };
    }

    private static bool IsMutableContainer(this Machine m, Value value) =>
        m.Heap.GetKind(value) is Kind.List or Kind.Deque or Kind.Dict or Kind.Set
        && !m.GetClass(value).Is(m.Types.FrozenSet);

    /// <summary>Whether a <c>|</c> makes a union of types, as in <c>isinstance(x, int | None)</c>.</summary>
    private static bool IsTypeUnion(this Machine m, Value left, Value right)
    {
        var hasClass = m.Pool.FindDefinition(left) is Class || m.Pool.FindDefinition(right) is Class;
        return hasClass || (m.Heap.GetKind(left) == Kind.Tuple && right == Value.None);
    }

    private static Value NoneToClass(this Machine m, Value value) => value == Value.None ? m.Types.None.Value : value;

    private static bool IsSequence(this Machine m, Value value) =>
        value.Tag == Tag.Text || m.Heap.GetKind(value) is Kind.List or Kind.Deque or Kind.Tuple;

    private static Value Merge(this Machine m, Value dict, Value other)
    {
        m.Update(dict, other);
        return dict;
    }

    private static Value Repeat(this Machine m, Value sequence, Value count, bool inPlace)
    {
        var times = m.GetLength(sequence) == 0 ? 0 : Budget.CheckLimit(m.ToIndex(count));
        m.Budget.Spend(Budget.CheckLimit(times * m.GetLength(sequence)));
        if (sequence.Tag == Tag.Text)
        {
            return m.Pool.Text(string.Concat(Enumerable.Repeat(m.ToText(sequence), times)));
        }

        Value[] items = [.. Enumerable.Repeat(m.Materialize(sequence), times).SelectMany(each => each)];
        if (!inPlace)
        {
            return m.NewSequence(m.GetClass(sequence), items);
        }

        m.Splice(sequence, 0, m.GetItems(sequence).Length);
        return m.Extend(sequence, items);
    }
}
