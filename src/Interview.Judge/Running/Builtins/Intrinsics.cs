using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using Interview.Judge.Reading;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.Fields.Thread;

namespace Interview.Judge.Running.Builtins;

/// <summary>The intrinsic functions that give the library and compiled code access to the machine.</summary>
internal static class Intrinsics
{
    public static void Define(Machine machine)
    {
        var words = new Natives(machine, machine.Modules.IntrinsicModule);
        DefineChecking(words);
        DefineThreads(words);
        SchedulingIntrinsics.Define(words);
        DefineSyntax(words);
        DefineClasses(words);
        DefineGaps(words);
        DefineConversions(words);
    }

    private static void DefineChecking(Natives words) => words
        .Quiet("atomic(function)", Atomic)
        .Quiet("choose(first, *rest)", (m, a) => m.IsLoading
            ? throw new RefusedException("`choose` only works once `check` runs. Move it there.")
            : m.Choices.Choose(1 + (int)m.Length(a[1])) is > 0 and var taken ? m.Items(a[1])[taken - 1] : a[0])
        .Command("crash()", (m, _) => m.Crash())
        .Quiet("say(/, text)", (m, a) =>
            Done(() => m.Observer?.Said(a[0].Tag == Tag.Text ? m.TextOf(a[0]) : m.Describe(a[0]))))
        .Command("possible(/, text, condition=)", (m, a) => m.Possibilities[m.TextOf(a[0])] =
            m.IsTrue(a[1].Or(true)) || m.Possibilities.GetValueOrDefault(m.TextOf(a[0])));

    private static void DefineThreads(Natives words) => words
        .Quiet("vm_number()", (m, _) => m.Count(Fields.World.LastThread))
        .Quiet("vm_uuid()", (m, _) =>
            m.Heap[m.Running, Thread.LastUuid] = Value.Small(m.Heap[m.Running, Thread.LastUuid].Payload + 1))
        .Quiet("vm_start(number, thread, main, is_process)", (m, a) =>
            Done(() => m.Start(m.Pool.Int(m.IndexOf(a[0])), a[1], a[2], a[3] == Value.True)))
        .Quiet("vm_sees_threads_end()", (m, _) => m.SeesThreadsEnd)
        .Quiet("vm_sees_tasks_begin()", (m, _) => m.SeesTasksBegin);

    private static void DefineSyntax(Natives words) => words
        .Quiet("vm_import(module, member=)", (m, a) => a[1].IsSet
            ? m.Modules.Import(m.TextOf(a[0]), m.TextOf(a[1]))
            : m.Modules.Import(m.TextOf(a[0])))
        .Command("vm_import_all(module)", (m, a) => m.Modules.ImportAll(m.TextOf(a[0])))
        .Quiet("vm_refuse(reason)", (m, a) => throw new UnsupportedException(m.TextOf(a[0])))
        .Quiet("vm_concatenated(*parts)", (m, a) => m.Join("", m.Elements(a[0])))
        .Quiet("vm_collect(items, item)", (m, a) => m.Extend(a[0], a[1]))
        .Quiet("vm_frozen(items)", (m, a) => m.NewTuple(m.Items(a[0])))
        .Add("vm_merged(*dicts)", Merged)
        .Quiet("vm_digest(algorithm, text)", Digest)
        .Add("vm_signed(sign, number)", Signed)
        .Add("vm_iterator(items)", (m, a) =>
        {
            var iterator = m.NewIterator(a[0]);
            m.Heap[iterator, 3] = true;
            return iterator;
        })
        .Quiet("vm_is_iterator(value)", (m, a) => m.Heap.KindOf(a[0]) is Kind.Iterator or Kind.Generator)
        .Quiet("vm_throw(generator, error)", (m, a) => m.Heap.KindOf(a[0]) == Kind.Generator
            ? m.Heap[a[0], 1] = a[1]
            : throw m.TypeError("a context manager's function has to yield"));

    private static void DefineClasses(Natives words) => words
        .Quiet("vm_super(body, instance)", (m, a) => m.Heap.New(
            Kind.Super,
            m.AsOwner(a[1]).Order.FirstOrDefault(each => each.Body?.Value == a[0])?.Value
                ?? throw m.TypeError("super(): the first argument isn't an instance of the class"),
            a[1]))
        .Quiet("vm_has(value, method)", (m, a) => m.FindHook(a[0], m.TextOf(a[1])).IsSet)
        .Quiet("vm_new(owner)", (m, a) => m.New(m.BaseClass(a[0])))
        .Quiet("vm_subclass(name, base)", (m, a) => m.AsClass(a[1]) is var parent
            ? m.DefineClass(m.TextOf(a[0]), m.Actor(), parent.Body!, [parent]).Value
            : default)
        .Quiet("vm_construct(owner, function)", (m, a) => m.AsClass(a[0]).Constructor = a[1])
        .Quiet("vm_is_builtin(function)", (m, a) => m.Pool.DefinitionOf(a[0]) is Class { Body: null })
        .Quiet("vm_ancestors(owner)", (m, a) => m.NewTuple([.. m.AsClass(a[0]).Order.Select(each => each.Value)]))
        .Quiet("vm_member(owner, name, default)", (m, a) => m.MemberOf(m.AsClass(a[0]), a[1]).Or(a[2]))
        .Quiet("vm_members(owner)", (m, a) => m.NewTuple(((Code)m.AsClass(a[0]).Body!).Variables))
        .Quiet("vm_attributes(value)", (m, a) => m.NewTuple(
            [.. m.Attributes(a[0]).ToArray().Where((name, at) => at % 2 == 0 && m.TextOf(name) is not ['.', ..])]));

    private static void DefineGaps(Natives words) => words
        .Quiet("vm_lacks(value, name)", (m, a) => m.Lacks(a[0], m.TextOf(a[1])))
        .Quiet("vm_provides(owner, name)", (m, a) =>
            m.Find(m.AsClass(a[0]), a[1]).IsGiven || m.ClassLacks(m.AsClass(a[0]), m.TextOf(a[1])))
        .Quiet("vm_unavailable(name, reason)", (m, a) => Placeholder(m, m.TextOf(a[0]), m.TextOf(a[1])))
        .Quiet("vm_unavailable_base(base)", (m, a) => m.Pool.DefinitionOf(a[0]) switch
        {
            Unavailable { Refusal: UnsupportedException gap } missing => Placeholder(m, missing.Name, gap.Message),
            Class { Layout: Kind.Immediate, Name: var name } =>
                Placeholder(m, name, UnsupportedMessages.Subclass(name)),
            _ => Value.None,
        })
        .Quiet("vm_handled_error()", (m, _) => m.HandledError())
        .Quiet("vm_is_jitter()", (m, _) => m.Calls().FirstOrDefault(call => call.Code.Author != Author.Library)
            is { Code.Jitter: { } jitter } caller && jitter.Includes(caller.Code.Sites[caller.Index]))
        .Quiet("vm_in_comprehension()", (m, _) => m.Calls().FirstOrDefault(call => call.Code.Author != Author.Library)
            is { Code.Routine.Kind: RoutineKind.Comprehension });

    // These raise TypeError for a wrong argument, and are never a step.
    private static void DefineConversions(Natives words) => words
        .Quiet("vm_int(value)", (m, a) => m.Pool.Int(m.WholeOf(a[0])))
        .Quiet("vm_float(value)", (m, a) => m.Pool.Float(m.RealOf(a[0])))
        .Quiet("vm_str(value)", (m, a) => m.Pool.Text(m.TextOf(a[0])))
        .Quiet("vm_encode(text)", (m, a) =>
            m.Pool.Text(Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(m.TextOf(a[0])))))
        .Quiet("vm_decode(octets)", (m, a) =>
            m.Pool.Text(Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(m.TextOf(a[0])))));

    private static Value Placeholder(Machine m, string name, string reason)
    {
        var place = m.CurrentPlace();
        return m.Modules.Missing(name, new UnsupportedException(reason, place?.Line ?? 0) { File = place?.Source });
    }

    private static Value Done(Action action)
    {
        action();
        return Value.None;
    }

    private static Value Merged(Machine m, Value[] a)
    {
        var merged = m.NewDict();
        foreach (var each in m.Elements(a[0]))
        {
            m.Update(merged, m.Heap.KindOf(each) == Kind.Dict
                ? each
                : throw m.TypeError($"'{m.ClassOf(each).Name}' object is not a mapping"));
        }

        return merged;
    }

    private static Value Digest(Machine m, Value[] a)
    {
        var bytes = Encoding.Latin1.GetBytes(m.TextOf(a[1]));
        m.Budget.Spend(500 + bytes.Length);
        return m.Pool.Text(Convert.ToHexStringLower(CryptographicOperations.HashData(new(m.TextOf(a[0])), bytes)));
    }

    private static Value Atomic(Machine m, Value[] a)
    {
        var code = m.CodeOfFunction(a[0])?.AsAtomic(m.Pool)
            ?? throw m.TypeError("@atomic has to be directly above a def");
        return a[0].Tag == Tag.Object
            ? m.Heap.New(Kind.Function, [code.Value, .. m.Heap.FieldsOf(a[0])[1..]])
            : code.Value;
    }

    private static Value Signed(Machine m, Value[] a) => (m.TextOf(a[0]), a[1]) switch
    {
        (var sign, { IsInt: true } whole) => m.Pool.Int(
            sign == "+" ? m.WholeOf(whole) : -m.WholeOf(whole) - (sign == "~" ? BigInteger.One : 0)),
        ("-" or "+", { Tag: Tag.Float } real) => m.TextOf(a[0]) == "+" ? real : m.Pool.Float(-m.RealOf(real)),
        var (sign, value) when m.FindHook(value, sign == "-" ? "__neg__" : sign == "+" ? "__pos__" : "__invert__")
            is { IsSet: true } hook => m.CallQuietly(hook, value),
        (_, var value) when m.Unwrap(value) is { IsNumber: true } number => Signed(m, [a[0], number]),
        var (sign, value) => throw m.NoOperator(
            value,
            sign == "~" ? "__invert__" : "__pos__",
            $"bad operand type for unary {sign}: '{m.ClassOf(value).Name}'"),
    };
}
