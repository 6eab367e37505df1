using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Evaluates binary operators for each kind of operand.</summary>
internal static class Operators
{
    // Both in the order of the enum.
    private static readonly string[] Symbols = "+ - * / // % ** << >> & | ^ < <= > >=".Split(' ');

    private static readonly string[] Methods =
        [.. "add sub mul truediv floordiv mod pow lshift rshift and or xor lt le gt ge".Split(' ')
            .Select(n => $"__{n}__")];

    public static string GetMethodName(Operator op) => Methods[(int)op];

    public static Value Operate(this Machine m, Operator op, Value left, Value right, bool inPlace = false) => op switch
    {
        Operator.Equal => m.AreEqual(left, right),
        Operator.NotEqual => m.CallOverload(left, "__ne__", right, "__ne__") is { IsSet: true } answer
            ? answer
            : !m.AreEqual(left, right),
        Operator.In or Operator.NotIn => m.Contains(right, left) == (op == Operator.In),
        >= Operator.Less => m.Compare(op, left, right),
        _ when left.IsNumber && right.IsNumber => m.Calculate(op, left, right),
        _ => m.Combine(op, left, right, inPlace),
    };

    /// <summary>
    /// Calls the left operand's special method, or else the right's reflected one. Returns unset if neither applies.
    /// </summary>
    public static Value CallOverload(this Machine m, Value left, string method, Value right, string reflected) =>
        m.Ask(left, method, right) is { IsSet: true } answer ? answer : m.Ask(right, reflected, left);

    public static PythonException Unsupported(this Machine m, Operator op, Value left, Value right)
    {
        m.RequireOperator(right, "__r" + GetMethodName(op)[2..]);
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
        var kept = m.Materialize(left).Where(item => op == Operator.Or || m.Has(other, item) == (op == Operator.And));
        var added = op is Operator.Or or Operator.Xor
            ? m.Materialize(other).Where(item => !m.Contains(left, item))
            : [];
        return [.. kept, .. added];
    }

    public static Value Refill(this Machine m, Value set, Value[] items)
    {
        m.Splice(set, 0, m.GetItems(set).Length);
        m.Include(set, items);
        return set;
    }

    private static Value Ask(this Machine m, Value of, string method, Value other) =>
        m.FindHook(of, method) is { IsSet: true } hook && m.CallQuietly(hook, of, other) is var answer
        && answer != Value.NotImplemented ? answer : Value.Unset;

    private static Value Combine(this Machine m, Operator op, Value left, Value right, bool inPlace)
    {
        var kind = m.Heap.GetKind(left);
        var method = GetMethodName(op);
        if (m.HasAttributes(left) || m.HasAttributes(right))
        {
            var answer = inPlace ? m.Ask(left, "__i" + method[2..], right) : Value.Unset;
            if ((answer.IsSet
                ? answer
                : m.CallOverload(left, method, right, "__r" + method[2..])) is { IsSet: true } own)
            {
                return own;
            }
        }

        var changes = inPlace && kind is >= Kind.List and <= Kind.Set && !m.GetClass(left).Is(m.Types.FrozenSet);
        return op switch
        {
            Operator.Modulo when left.Tag == Tag.Text => m.Pool.Text(m.Interpolate(m.ToText(left), m.Unwrap(right))),
            Operator.Add when left.Tag == Tag.Text && right.Tag == Tag.Text =>
                m.Pool.Text(m.ToText(left) + m.ToText(right)),
            Operator.Add when changes && kind <= Kind.Deque => m.Extend(left, m.Materialize(right)),
            Operator.Add when m.IsSequence(left) && kind == m.Heap.GetKind(right) && right.Tag == Tag.Object =>
                m.NewSequence(m.GetClass(left), [.. m.GetItems(left), .. m.GetItems(right)]),
            Operator.Multiply when right.IsInt && m.IsSequence(left) => m.Repeat(left, right, changes),
            Operator.Multiply when left.IsInt && m.IsSequence(right) => m.Repeat(right, left, inPlace: false),
            Operator.Subtract or (>= Operator.And and <= Operator.Xor)
                when m.IsSetLike(left) && (kind == Kind.View || m.IsSetLike(right)) =>
                m.Refill(changes ? left : m.NewSet(m.GetClass(left), []), m.ApplySetOperator(op, left, right)),
            Operator.Or when kind == Kind.Dict && (changes || m.Heap.GetKind(right) == Kind.Dict) =>
                m.Merge(changes ? left : m.NewDict(m.GetItems(left).ToArray()), right),

            // A union of types, as in isinstance(x, int | None).
            Operator.Or when m.Pool.FindDefinition(left) is Class || m.Pool.FindDefinition(right) is Class
                || (kind == Kind.Tuple && right == Value.None) =>
                m.NewTuple([.. new[] { left, right }.Select(each => each == Value.None ? m.Types.None.Value : each)]),
            _ => m.OperateUnwrapped(op, left, right),
        };
    }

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
