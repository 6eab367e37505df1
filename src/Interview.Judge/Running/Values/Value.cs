namespace Interview.Judge.Running.Values;

/// <summary>
/// A Python value in 32 bits: a tag, and a small int, an address in the heap, or an index in the pool.
/// </summary>
internal readonly record struct Value(int Bits)
{
    public const int MaxSmallInt = (1 << 28) - 1;

    private const int TagBits = 3;
    private const int TagMask = (1 << TagBits) - 1;

    /// <summary>No value: a local before its first assignment, or an argument that was left out.</summary>
    public static Value Unset => default;

    public static Value None => Of(Tag.Special, 1);

    public static Value False => Of(Tag.Special, 2);

    public static Value True => Of(Tag.Special, 3);

    public static Value NotImplemented => Of(Tag.Special, 4);

    public Tag Tag => (Tag)(Bits & TagMask);

    public int Payload => Bits >> TagBits;

    public bool IsSet => Bits != 0;

    /// <summary>Whether an optional argument was passed, and isn't None.</summary>
    public bool IsGiven => IsSet && this != None;

    public bool IsBool => this == True || this == False;

    public bool IsInt => Tag is Tag.SmallInt or Tag.BigInt || IsBool;

    public bool IsNumber => IsInt || Tag == Tag.Float;

    public static implicit operator Value(bool truth) => truth ? True : False;

    public static Value Of(Tag tag, int payload) => new((payload << TagBits) | (int)tag);

    /// <summary>Creates an inline int. Its magnitude must not exceed <see cref="MaxSmallInt"/>.</summary>
    public static Value Small(int number) => Of(Tag.SmallInt, number);

    public Value Or(Value otherwise) => IsSet ? this : otherwise;
}

internal enum Tag
{
    Special,
    SmallInt,

    /// <summary>An object in the heap.</summary>
    Object,
    Text,
    Float,
    BigInt,

    /// <summary>Code, a class, a module, or a built-in function.</summary>
    Definition,

    /// <summary>An object's header cell, which isn't a Python value.</summary>
    Header,
}
