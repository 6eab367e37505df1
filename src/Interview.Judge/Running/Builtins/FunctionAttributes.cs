using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Attributes on functions. They're rare, so they're kept in a hidden global, not in each function.</summary>
internal static class FunctionAttributes
{
    private const string Table = ".function attributes";

    /// <summary>An attribute of a function or a bound method; unset for any other value.</summary>
    public static Value GetFunctionAttribute(this Machine m, Value function, Value name)
    {
        if (m.Heap.GetKind(function) == Kind.Method)
        {
            function = m.Heap[function, HeapField.Method.Function];
        }

        return m.FindFunctionCode(function) is not null && m.FindTable() is { IsSet: true } table
            ? m.Get(table, m.NewTuple(function, name))
            : Value.Unset;
    }

    public static void SetFunctionAttribute(this Machine m, Value function, Value name, Value value)
    {
        if (!m.FindTable().IsSet)
        {
            m.SetMember(m.Modules.Learner, m.Pool.Text(Table), m.NewDict());
        }

        m.SetItem(m.FindTable(), m.NewTuple(function, name), value);
    }

    private static Value FindTable(this Machine m) => m.GetMember(m.Modules.Learner, m.Pool.Text(Table));
}
