using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Operations on any Python value: its class, attributes, truthiness, and conversion to C#.</summary>
internal static class Objects
{
    private const long MaxIndex = 1L << 60;

    public static Class GetClass(this Machine m, Value value) => value.Tag switch
    {
        Tag.SmallInt or Tag.BigInt => m.Types.Int,
        Tag.Text => m.Types.Str,
        Tag.Float => m.Types.Float,
        Tag.Special => value.IsBool ? m.Types.Bool : m.Types.None,
        Tag.Definition => m.GetDefinitionClass(value),
        _ => m.GetObjectClass(value),
    };

    /// <summary>Returns the class to look up members on: the value itself if it's a class, or else its class.</summary>
    public static Class AsOwner(this Machine m, Value value) =>
        m.Pool.FindDefinition(value) as Class ?? m.GetClass(value);

    public static bool HasAttributes(this Machine m, Value value) =>
        m.Heap.GetKind(value) is Kind.Instance or Kind.List or Kind.Deque or Kind.Dict or Kind.Set;

    /// <summary>Creates an instance with no attributes or items.</summary>
    public static Value New(this Machine m, Class of) => of.Layout == Kind.Instance
        ? m.Heap.New(Kind.Instance, of.Value, Value.Unset)
        : m.Heap.New(of.Layout, of.Value, Value.Unset, Value.Unset);

    /// <summary>Returns an object's instance attributes as alternating names and values.</summary>
    public static Span<Value> GetAttributes(this Machine m, Value of) =>
        m.HasAttributes(of) ? m.Heap.GetFields(m.Heap[of, HeapField.Attributes]) : [];

    /// <summary>An attribute of the object itself, or unset.</summary>
    public static Value GetOwn(this Machine m, Value of, Value name)
    {
        var at = m.IndexOfOwn(of, name);
        return at >= 0 ? m.GetAttributes(of)[at + 1] : Value.Unset;
    }

    /// <summary>Sets an attribute of the object itself; an unset value deletes it.</summary>
    public static void SetOwn(this Machine m, Value of, Value name, Value value)
    {
        var at = m.IndexOfOwn(of, name);
        ReadOnlySpan<Value> entry = value.IsSet ? [name, value] : [];
        if (at < 0)
        {
            m.Heap.Append(ref m.Heap[of, HeapField.Attributes], entry);
        }
        else
        {
            m.Heap.Splice(ref m.Heap[of, HeapField.Attributes], at, 2, entry);
        }
    }

    /// <summary>An attribute that no class stores, such as <c>__name__</c>, or unset.</summary>
    public static Value GetBuiltInAttribute(this Machine m, Value of, Value name)
    {
        var unbound = m.Heap.GetKind(of) == Kind.Method ? m.Heap[of, HeapField.Method.Function] : of;
        var definition = m.FindFunctionCode(unbound) ?? m.Pool.FindDefinition(of);
        return m.ToText(name) switch
        {
            "__class__" => m.GetClass(of).Value,
            "__name__" or "__qualname__" when definition is not null => m.Pool.Text(definition.Name),
            "__call__" when m.GetClass(of) == m.Types.Function => of,
            "__doc__" => definition is Code { Docstring.Length: > 0 } code ? m.Pool.Text(code.Docstring) : Value.None,
            _ => Value.Unset,
        };
    }

    /// <summary>A special method that is written in Python, such as <c>__len__</c>, or unset.</summary>
    /// <remarks>For a class itself, such as an enum, the library writes <c>_class__len__</c>.</remarks>
    public static Value FindHook(this Machine m, Value of, string name)
    {
        m.RequireAvailable(of);
        var hook = m.FindSpecialMethod(of, name);
        return hook == Value.None || m.Pool.FindDefinition(hook) is Native ? Value.Unset : hook;
    }

    public static void RequireAvailable(this Machine m, Value value)
    {
        if (m.Pool.FindDefinition(value) is Unavailable missing)
        {
            throw missing.Refusal;
        }
    }

    /// <summary>
    /// Returns the underlying tuple, int, or string of a named tuple or enum member. Other values are unchanged.
    /// </summary>
    public static Value Unwrap(this Machine m, Value value) => m.Convert(value, "_as_primitive");

    /// <summary>The error for a value that has no special method for an operation.</summary>
    public static PythonException NoOperator(this Machine m, Value value, string method, string message)
    {
        m.RequireAvailable(value);
        m.RequireOperator(value, method);
        if (method == "__iter__" && m.FindHook(value, "__getitem__").IsSet)
        {
            throw new UnsupportedException("The judge can't loop through `__getitem__`. Define `__iter__`.");
        }

        return m.TypeError(message);
    }

    /// <summary>Determines whether iterating over a value requires running Python code.</summary>
    public static bool IsLazy(this Machine m, Value value) => m.Heap.GetKind(value) switch
    {
        Kind.Generator => true,
        Kind.Immediate or Kind.Instance or Kind.List or Kind.Deque => m.FindHook(value, "__iter__").IsSet,
        _ => false,
    };

    public static bool IsTrue(this Machine m, Value value) => value.Tag switch
    {
        Tag.Special => value == Value.True || value == Value.NotImplemented,
        Tag.SmallInt => value.Payload != 0,
        Tag.Float => m.ToDouble(value) != 0,
        _ => m.IsObjectTrue(value),
    };

    /// <summary>Determines whether a class is a subclass of another class, or of any in a tuple.</summary>
    public static bool IsSubclass(this Machine m, Class child, Value parent)
    {
        using var nested = m.Nest();
        if (m.Heap.GetKind(parent) == Kind.Tuple)
        {
            return m.Materialize(parent).Any(each => m.IsSubclass(child, each));
        }

        if (child.Is(m.AsClass(parent)))
        {
            return true;
        }

        if (child.Body is not null && m.Find(child, m.Pool.Text("_primitive_type")) == parent)
        {
            return true;
        }

        var hook = m.FindHook(parent, "__subclasscheck__");
        return hook.IsSet && m.IsTrue(m.CallQuietly(hook, parent, child.Value));
    }

    /// <summary>Converts a value to a class, and verifies that it can be subclassed.</summary>
    public static Class AsBaseClass(this Machine m, Value value)
    {
        var parent = m.AsClass(value);
        if (parent.Layout == Kind.Immediate)
        {
            throw new UnsupportedException(UnsupportedMessages.Subclass(parent.Name));
        }

        return parent;
    }

    public static Class AsClass(this Machine m, Value value) => m.Pool.FindDefinition(value) switch
    {
        Class found => found,
        Unavailable missing => throw missing.Refusal,
        Code { Author: Author.Library } function =>
            throw new UnsupportedException($"The judge's `{function.Name}` isn't a class."),
        _ => throw m.TypeError($"a class is needed, not a '{m.GetClass(value).Name}' object"),
    };

    /// <summary>Increments a global counter and returns its new value.</summary>
    public static Value IncrementCounter(this Machine m, int counter)
    {
        m[counter] = Value.Small(m[counter].Payload + 1);
        return m[counter];
    }

    public static string ToText(this Machine m, Value value)
    {
        var text = value.Tag == Tag.Text ? value : m.Unwrap(value);
        if (text.Tag != Tag.Text)
        {
            throw m.TypeError($"must be str, not {m.GetClass(value).Name}");
        }

        return (string)m.Pool[text];
    }

    public static BigInteger ToInteger(this Machine m, Value value) => value.Tag switch
    {
        Tag.SmallInt => value.Payload,
        Tag.BigInt => (BigInteger)m.Pool[value],
        Tag.Special when value.IsBool => value == Value.True ? 1 : 0,
        _ => m.CoerceToInteger(value),
    };

    /// <summary>Converts an int to an index or count, clamping values too large for any container.</summary>
    public static long ToIndex(this Machine m, Value value) =>
        value.Tag == Tag.SmallInt ? value.Payload : (long)BigInteger.Clamp(m.ToInteger(value), -MaxIndex, MaxIndex);

    public static double ToDouble(this Machine m, Value value) => value.Tag switch
    {
        Tag.Float => (double)m.Pool[value],
        Tag.BigInt => m.BigIntToDouble(value),
        _ => value.IsInt ? m.ToIndex(value) : m.CoerceToDouble(value),
    };

    private static Class GetDefinitionClass(this Machine m, Value value) => m.Pool[value] switch
    {
        Class => m.Types.Type,
        Code or Native => m.Types.Function,
        _ => m.Types.Module,
    };

    private static Class GetObjectClass(this Machine m, Value value) => m.Heap.GetKind(value) switch
    {
        Kind.Instance or Kind.List or Kind.Deque or Kind.Dict or Kind.Set =>
            (Class)m.Pool[m.Heap[value, HeapField.Type]],
        Kind.Tuple => m.Types.Tuple,
        Kind.Range => m.Types.Range,
        Kind.Slice => m.Types.Slice,
        Kind.View => m.Types.View,
        Kind.Iterator => m.Types.Iterator,
        Kind.Generator => m.Types.Generator,
        Kind.Property => m.Types.Property,
        _ => m.Types.Function,
    };

    private static Value FindSpecialMethod(this Machine m, Value of, string name)
    {
        if (m.HasAttributes(of) && m.GetClass(of) is { Body: not null } owner)
        {
            return m.Find(owner, m.Pool.Text(name));
        }

        if (m.Pool.FindDefinition(of) is Class { Body: not null } itself)
        {
            return m.Find(itself, m.Pool.Text("_class" + name));
        }

        return Value.Unset;
    }

    private static bool IsObjectTrue(this Machine m, Value value)
    {
        var hook = m.FindHook(value, "__bool__").Or(m.FindHook(value, "__len__"));
        if (!hook.IsSet)
        {
            return !m.HasLength(value) || m.GetLength(value) > 0;
        }

        var result = m.CallQuietly(hook, value);
        return result != Value.False && result != Value.Small(0);
    }

    private static BigInteger CoerceToInteger(this Machine m, Value value)
    {
        var index = m.Convert(m.Unwrap(value), "__index__");
        if (!index.IsInt)
        {
            throw m.TypeError($"'{m.GetClass(value).Name}' object cannot be interpreted as an integer");
        }

        return m.ToInteger(index);
    }

    private static double CoerceToDouble(this Machine m, Value value)
    {
        var number = m.Convert(m.Unwrap(value), "__float__");
        if (!number.IsNumber)
        {
            throw m.TypeError($"must be a number, not {m.GetClass(value).Name}");
        }

        return m.ToDouble(number);
    }

    private static double BigIntToDouble(this Machine m, Value value)
    {
        var real = double.Parse(m.ToInteger(value).ToString(null, null), null);
        if (!double.IsFinite(real))
        {
            throw m.Error("OverflowError", "int too large to convert to float");
        }

        return real;
    }

    private static Value Convert(this Machine m, Value value, string method) =>
        m.FindHook(value, method) is { IsSet: true } hook ? m.CallQuietly(hook, value) : value;

    private static int IndexOfOwn(this Machine m, Value of, Value name)
    {
        var attributes = m.GetAttributes(of);
        m.Budget.Spend(attributes.Length / 16);
        for (var at = 0; at < attributes.Length; at += 2)
        {
            if (attributes[at] == name)
            {
                return at;
            }
        }

        return -1;
    }
}
