using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using Interview.Judge.Reading;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Running.Builtins;

/// <summary>The intrinsic functions that give the library and compiled code access to the machine.</summary>
internal static class Intrinsics
{
    public static void Define(Machine machine)
    {
        var intrinsics = new Natives(machine, machine.Modules.IntrinsicModule);
        DefineChecking(intrinsics);
        DefineThreads(intrinsics);
        SchedulingIntrinsics.Define(intrinsics);
        DefineSyntax(intrinsics);
        DefineClasses(intrinsics);
        DefineGaps(intrinsics);
        DefineConversions(intrinsics);
    }

    private static void DefineChecking(Natives intrinsics) => intrinsics
        .AddOpaque("atomic(function)", Atomic)
        .AddOpaque("choose(first, *rest)", Choose)
        .AddCommand("crash()", (m, _) => m.Crash())
        .AddOpaque("say(/, text)", (m, a) =>
            RunCommand(() => m.Observer?.OnSay(a[0].Tag == Tag.Text ? m.ToText(a[0]) : m.Describe(a[0]))))
        .AddOpaque("if_stuck(/, text)", (m, a) => RunCommand(() => m.Observer?.OnStuckMessage(a[0])))
        .AddCommand("possible(/, text, condition=)", RecordPossibility);

    private static void DefineThreads(Natives intrinsics) => intrinsics
        .AddOpaque("vm_number()", (m, _) => m.IncrementCounter(HeapField.World.LastThread))
        .AddOpaque("vm_uuid()", (m, _) => NextUuid(m))
        .AddOpaque("vm_start(number, thread, main, is_process)", (m, a) =>
            RunCommand(() => m.Start(m.Pool.Int(m.ToIndex(a[0])), a[1], a[2], a[3] == Value.True)))
        .AddOpaque("vm_sees_threads_end()", (m, _) => m.SeesThreadsEnd)
        .AddOpaque("vm_sees_tasks_begin()", (m, _) => m.SeesTasksBegin);

    private static void DefineSyntax(Natives intrinsics) => intrinsics
        .AddOpaque("vm_import(module, member=)", (m, a) => a[1].IsSet
            ? m.Modules.Import(m.ToText(a[0]), m.ToText(a[1]))
            : m.Modules.Import(m.ToText(a[0])))
        .AddCommand("vm_import_all(module)", (m, a) => m.Modules.ImportAll(m.ToText(a[0])))
        .AddOpaque("vm_refuse(reason)", (m, a) => throw new UnsupportedException(m.ToText(a[0])))
        .AddOpaque("vm_concatenated(*parts)", (m, a) => m.Join("", m.Materialize(a[0])))
        .AddOpaque("vm_collect(items, item)", (m, a) => m.Extend(a[0], a[1]))
        .AddOpaque("vm_frozen(items)", (m, a) => m.NewTuple(m.GetItems(a[0])))
        .Add("vm_merged(*dicts)", MergeDicts)
        .AddOpaque("vm_digest(algorithm, text)", Digest)
        .Add("vm_signed(sign, number)", Signed)
        .Add("vm_iterator(items)", (m, a) =>
        {
            var iterator = m.NewIterator(a[0]);
            m.Heap[iterator, HeapField.Iterator.HasName] = true;
            return iterator;
        })
        .AddOpaque("vm_is_iterator(value)", (m, a) => m.Heap.GetKind(a[0]) is Kind.Iterator or Kind.Generator)
        .AddOpaque("vm_throw(generator, error)", ThrowIntoGenerator);

    private static void DefineClasses(Natives intrinsics) => intrinsics
        .AddOpaque("vm_super(body, instance)", NewSuper)
        .AddOpaque("vm_has(value, method)", (m, a) => m.FindHook(a[0], m.ToText(a[1])).IsSet)
        .AddOpaque("vm_new(owner)", (m, a) => m.New(m.AsBaseClass(a[0])))
        .AddOpaque("vm_subclass(name, base)", DefineSubclass)
        .AddOpaque("vm_construct(owner, function)", (m, a) => m.AsClass(a[0]).Constructor = a[1])
        .AddOpaque("vm_is_builtin(function)", (m, a) => m.Pool.FindDefinition(a[0]) is Class { Body: null })
        .AddOpaque("vm_ancestors(owner)", (m, a) => m.NewTuple([.. m.AsClass(a[0]).Order.Select(each => each.Value)]))
        .AddOpaque("vm_member(owner, name, default)", (m, a) => m.GetMember(m.AsClass(a[0]), a[1]).Or(a[2]))
        .AddOpaque("vm_members(owner)", (m, a) => m.NewTuple(((Code)m.AsClass(a[0]).Body!).Variables))
        .AddOpaque("vm_attributes(value)", ListAttributeNames);

    private static void DefineGaps(Natives intrinsics) => intrinsics
        .AddOpaque("vm_lacks(value, name)", (m, a) => m.Lacks(a[0], m.ToText(a[1])))
        .AddOpaque("vm_provides(owner, name)", (m, a) =>
            m.Find(m.AsClass(a[0]), a[1]).IsGiven || m.ClassLacks(m.AsClass(a[0]), m.ToText(a[1])))
        .AddOpaque("vm_unavailable(name, reason)", (m, a) => Placeholder(m, m.ToText(a[0]), m.ToText(a[1])))
        .AddOpaque("vm_unavailable_base(base)", (m, a) => m.Pool.FindDefinition(a[0]) switch
        {
            Unavailable { Refusal: UnsupportedException gap } missing => Placeholder(m, missing.Name, gap.Message),
            Class { Layout: Kind.Immediate, Name: var name } =>
                Placeholder(m, name, UnsupportedMessages.Subclass(name)),
            _ => Value.None,
        })
        .AddOpaque("vm_handled_error()", (m, _) => m.GetHandledError())
        .AddOpaque("vm_is_jitter()", (m, _) => IsJitter(FindCallOutsideLibrary(m)))
        .AddOpaque("vm_in_comprehension()", (m, _) =>
            FindCallOutsideLibrary(m) is { Code.Routine.Kind: RoutineKind.Comprehension });

    // These raise TypeError for a wrong argument, and are never a step.
    private static void DefineConversions(Natives intrinsics) => intrinsics
        .AddOpaque("vm_int(value)", (m, a) => m.Pool.Int(m.ToInteger(a[0])))
        .AddOpaque("vm_float(value)", (m, a) => m.Pool.Float(m.ToDouble(a[0])))
        .AddOpaque("vm_str(value)", (m, a) => m.Pool.Text(m.ToText(a[0])))
        .AddOpaque("vm_encode(text)", (m, a) =>
            m.Pool.Text(Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(m.ToText(a[0])))))
        .AddOpaque("vm_decode(octets)", (m, a) =>
            m.Pool.Text(Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(m.ToText(a[0])))));

    private static Value Choose(Machine m, Value[] a)
    {
        if (m.IsLoading)
        {
            throw new RefusedException("`choose` only works once `check` runs. Move it there.");
        }

        var taken = m.Choices.Choose(1 + (int)m.GetLength(a[1]));
        return taken > 0 ? m.GetItems(a[1])[taken - 1] : a[0];
    }

    private static void RecordPossibility(Machine m, Value[] a)
    {
        var text = m.ToText(a[0]);
        var isTrueNow = m.IsTrue(a[1].Or(true));
        m.Possibilities[text] = isTrueNow || m.Possibilities.GetValueOrDefault(m.ToText(a[0]));
    }

    private static Value NextUuid(Machine m)
    {
        var next = Value.Small(m.Heap[m.Running, Thread.LastUuid].Payload + 1);
        m.Heap[m.Running, Thread.LastUuid] = next;
        return next;
    }

    private static Value ThrowIntoGenerator(Machine m, Value[] a)
    {
        var generator = a[0];
        var error = a[1];
        if (m.Heap.GetKind(generator) != Kind.Generator)
        {
            throw m.TypeError("a context manager's function has to yield");
        }

        m.Heap[generator, HeapField.Generator.Error] = error;
        return error;
    }

    private static Value NewSuper(Machine m, Value[] a)
    {
        var body = a[0];
        var instance = a[1];
        var owner = m.AsOwner(instance).Order.FirstOrDefault(each => each.Body?.Value == body)
            ?? throw m.TypeError("super(): the first argument isn't an instance of the class");
        return m.Heap.New(Kind.Super, owner.Value, instance);
    }

    private static Value DefineSubclass(Machine m, Value[] a)
    {
        var parent = m.AsClass(a[1]);
        return m.DefineClass(m.ToText(a[0]), m.GetAuthor(), parent.Body!, [parent]).Value;
    }

    /// <summary>Lists the names of an object's own attributes, without the hidden ones.</summary>
    private static Value ListAttributeNames(Machine m, Value[] a)
    {
        var names = m.GetAttributes(a[0]).ToArray().Where((_, at) => at % 2 == 0);
        return m.NewTuple([.. names.Where(name => !m.ToText(name).StartsWith('.'))]);
    }

    /// <summary>The innermost call of the judged code or the check. If there's none, its code is null.</summary>
    private static Position FindCallOutsideLibrary(Machine m) =>
        m.GetCallStack().FirstOrDefault(call => call.Code.Author != Author.Library);

    private static bool IsJitter(Position call) => call.Code?.Jitter is { } jitter && jitter.Includes(call.Syntax);

    private static Value Placeholder(Machine m, string name, string reason)
    {
        var place = m.GetCurrentPlace();
        return m.Modules.Missing(name, new UnsupportedException(reason, place?.Line ?? 0) { File = place?.Source });
    }

    private static Value RunCommand(Action action)
    {
        action();
        return Value.None;
    }

    private static Value MergeDicts(Machine m, Value[] a)
    {
        var merged = m.NewDict();
        foreach (var each in m.Materialize(a[0]))
        {
            if (m.Heap.GetKind(each) != Kind.Dict)
            {
                throw m.TypeError($"'{m.GetClass(each).Name}' object is not a mapping");
            }

            m.Update(merged, each);
        }

        return merged;
    }

    private static Value Digest(Machine m, Value[] a)
    {
        var bytes = Encoding.Latin1.GetBytes(m.ToText(a[1]));
        m.Budget.Spend(500 + bytes.Length);
        return m.Pool.Text(Convert.ToHexStringLower(CryptographicOperations.HashData(new(m.ToText(a[0])), bytes)));
    }

    private static Value Atomic(Machine m, Value[] a)
    {
        var code = m.FindFunctionCode(a[0])?.AsAtomic(m.Pool)
            ?? throw m.TypeError("@atomic has to be directly above a def");

        // A function in the heap has its code in the first field. Keep the other fields: its defaults and cells.
        return a[0].Tag == Tag.Object
            ? m.Heap.New(Kind.Function, [code.Value, .. m.Heap.GetFields(a[0])[1..]])
            : code.Value;
    }

    private static Value Signed(Machine m, Value[] a)
    {
        var sign = m.ToText(a[0]);
        var value = a[1];
        if (value.IsInt)
        {
            return m.Pool.Int(ApplySign(sign, m.ToInteger(value)));
        }

        if (value.Tag == Tag.Float && sign is "-" or "+")
        {
            return sign == "+" ? value : m.Pool.Float(-m.ToDouble(value));
        }

        var method = sign switch
        {
            "-" => "__neg__",
            "+" => "__pos__",
            _ => "__invert__",
        };
        if (m.FindHook(value, method) is { IsSet: true } hook)
        {
            return m.CallQuietly(hook, value);
        }

        if (m.Unwrap(value) is { IsNumber: true } number)
        {
            return Signed(m, [a[0], number]);
        }

        throw m.NoOperator(value, method, $"bad operand type for unary {sign}: '{m.GetClass(value).Name}'");
    }

    private static BigInteger ApplySign(string sign, BigInteger number) => sign switch
    {
        "+" => number,
        "~" => -number - 1,
        _ => -number,
    };
}
