using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>The methods of dicts and sets, and those that all containers have.</summary>
internal static class TableMethods
{
    public static void Define(Machine machine)
    {
        var types = machine.Types;
        new Natives(machine, types.List, types.Deque, types.Dict, types.Set)
            .AddCommand("clear()", Clear)
            .Add("copy()", Copy);

        // A subclass reaches these through super().
        new Natives(machine, types.List, types.Deque, types.Dict)
            .Add("__getitem__(key)", (m, a) => RequireFound(m, m.GetItem(a[0], a[1]), key: a[1]))
            .AddCommand("__setitem__(key, value)", (m, a) => m.SetItem(a[0], a[1], a[2]))
            .AddCommand("__delitem__(key)", (m, a) => m.SetItem(a[0], a[1], Value.Unset))
            .Add("__contains__(item)", (m, a) => m.Contains(a[0], a[1]))
            .Add("__len__()", (m, a) => m.Pool.Int(m.GetLength(a[0])));
        DefineDict(new(machine, types.Dict));
        DefineSets(machine);

        // Without an owner, it's a static method.
        var fromKeys = machine.Pool.Define(new Native("fromkeys([keys], value=)", FromKeys, owner: null));
        new Natives(machine, types.Dict).AddConstant("fromkeys", fromKeys.Value);
    }

    private static void DefineDict(Natives dict) => dict
        .AddCommand("__init__([source]=, **named)", Update)
        .AddCommand("update([source]=, **named)", Update)
        .Add("get(key, default=)", (m, a) => m.Get(a[0], a[1]).Or(a[2]).Or(Value.None))
        .Add("setdefault(key, default=)", (m, a) => m.Put(a[0], a[1], m.Get(a[0], a[1]).Or(a[2]).Or(Value.None)))
        .Add("pop(key, default=)", (m, a) => RequireFound(m, m.Remove(a[0], a[1]).Or(a[2]), key: a[1]))
        .Add("popitem(/, last=)", PopItem)
        .AddOpaque("keys()", (m, a) => m.Heap.New(Kind.View, a[0], Value.Small(HeapField.ViewPart.Keys)))
        .AddOpaque("values()", (m, a) => m.Heap.New(Kind.View, a[0], Value.Small(HeapField.ViewPart.Values)))
        .AddOpaque("items()", (m, a) => m.Heap.New(Kind.View, a[0], Value.Small(HeapField.ViewPart.Pairs)));

    private static void DefineSets(Machine machine)
    {
        var set = new Natives(machine, machine.Types.Set);
        var setAndFrozenSet = new Natives(machine, machine.Types.Set, machine.Types.FrozenSet);
        setAndFrozenSet
            .AddCommand("__init__([items]=)", (m, a) => m.Refill(a[0], a[1].IsSet ? m.Materialize(a[1]) : []))
            .Add("issubset([other])", (m, a) => m.ApplySetOperator(Operator.Subtract, a[0], a[1]).Length == 0)
            .Add("issuperset([other])", (m, a) => m.IsSubset(a[1], a[0]))
            .Add("isdisjoint([other])", (m, a) => m.ApplySetOperator(Operator.And, a[0], a[1]).Length == 0);
        set.AddCommand("add(item)", (m, a) => m.Include(a[0], a[1]))
            .AddCommand("discard(item)", (m, a) => m.Remove(a[0], a[1]))
            .AddCommand("remove(item)", (m, a) => m.RemoveExisting(a[0], a[1]))
            .Add("pop()", (m, a) => PopFromSet(m, a[0]));
        (string Name, Operator Op)[] operations =
        [
            ("union", Operator.Or), ("intersection", Operator.And), ("difference", Operator.Subtract),
            ("symmetric_difference", Operator.Xor),
        ];
        foreach (var (name, op) in operations)
        {
            var parameters = op == Operator.Xor ? "([other])" : "([other]=, *more)";
            setAndFrozenSet.Add(
                name + parameters, (m, a) => Apply(m, op, m.NewSet(m.GetClass(a[0]), m.Materialize(a[0])), a));
            var update = op == Operator.Or ? "update" : name + "_update";
            set.AddCommand(update + parameters, (m, a) => Apply(m, op, a[0], a));
        }
    }

    private static Value FromKeys(Machine m, Value[] a) =>
        m.NewDict([.. m.Materialize(a[0]).SelectMany(key => new[] { key, a[1].Or(Value.None) })]);

    private static Value RequireFound(Machine m, Value found, Value key)
    {
        if (!found.IsSet)
        {
            throw m.KeyError(key);
        }

        return found;
    }

    private static Value PopFromSet(Machine m, Value set)
    {
        if (m.GetLength(set) == 0)
        {
            throw m.Error("KeyError", "pop from an empty set");
        }

        return m.Remove(set, m.Materialize(set)[0]);
    }

    /// <summary>Changes a set by applying an operator with each of a method's arguments in turn.</summary>
    private static Value Apply(Machine m, Operator op, Value set, Value[] a)
    {
        // a[1] is the optional first argument. If the method takes *more, a[2] is the tuple of the others.
        var others = a[2..].SelectMany(m.Materialize).Prepend(a[1]).Where(other => other.IsSet);
        foreach (var other in others)
        {
            m.Refill(set, m.ApplySetOperator(op, set, other));
        }

        return set;
    }

    private static void Clear(Machine m, Value[] a) => m.Splice(a[0], 0, m.GetItems(a[0]).Length);

    private static Value Copy(Machine m, Value[] a)
    {
        var copy = m.New(m.GetClass(a[0]));
        m.Append(copy, m.GetItems(a[0]));
        m.Heap.Append(ref m.Heap[copy, HeapField.Attributes], m.GetAttributes(a[0]));
        m.SetOwn(copy, m.Names.Id, Value.Unset);
        return copy;
    }

    private static void Update(Machine m, Value[] a)
    {
        m.Update(a[0], a[1]);
        m.Update(a[0], a[2]);
    }

    private static Value PopItem(Machine m, Value[] a)
    {
        if (a[1].IsSet && !m.IsOrderedDict(a[0]))
        {
            throw m.TypeError("dict.popitem() takes no arguments");
        }

        if (m.GetLength(a[0]) == 0)
        {
            throw m.Error("KeyError", "dictionary is empty");
        }

        var takesLast = m.IsTrue(a[1].Or(true));
        var at = takesLast ? m.GetItems(a[0]).Length - 2 : 0;
        var entry = m.NewTuple(m.GetItems(a[0]).Slice(at, 2));
        m.Splice(a[0], at, 2);
        return entry;
    }
}
