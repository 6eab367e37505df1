using System.Numerics;

namespace Interview.Judge.Running.Values;

/// <summary>Interns immutable values that don't fit in 32 bits. All states of a search share the pool.</summary>
internal sealed class ValuePool(Budget budget)
{
    private const int MaxBytes = 24 << 20;
    private const int MaxBits = 8192;
    private const int BytesPerEntry = 96;
    private const int BytesPerDefinition = 256;

    private readonly List<object> _entries = [];
    private readonly Dictionary<string, Value> _texts = [with(StringComparer.Ordinal)];
    private readonly Dictionary<long, Value> _floats = [];
    private readonly Dictionary<BigInteger, Value> _ints = [];
    private long _bytes;

    public object this[Value value] => _entries[value.Payload];

    /// <summary>Returns the definition that a value refers to, or null for any other value.</summary>
    public Definition? FindDefinition(Value value) => value.Tag == Tag.Definition ? (Definition)this[value] : null;

    public Value Text(string text)
    {
        budget.Spend(2 + (Budget.CheckLimit(text.Length) / 8));
        if (!_texts.TryGetValue(text, out var value))
        {
            value = Add(Tag.Text, text, sizeof(char) * text.Length);
            _texts[text] = value;
        }

        return value;
    }

    public Value Float(double number)
    {
        var bits = BitConverter.DoubleToInt64Bits(double.IsNaN(number) ? double.NaN : number);
        if (!_floats.TryGetValue(bits, out var value))
        {
            value = Add(Tag.Float, number, bytes: 0);
            _floats[bits] = value;
        }

        return value;
    }

    public Value Int(long number) => number is >= -Value.MaxSmallInt and <= Value.MaxSmallInt
        ? Value.Small((int)number)
        : Int(new BigInteger(number));

    public Value Int(BigInteger number)
    {
        if (BigInteger.Abs(number) <= Value.MaxSmallInt)
        {
            return Value.Small((int)number);
        }

        var bytes = RequireBits(number.GetBitLength()) / 8;
        budget.Spend(10 + bytes);
        if (!_ints.TryGetValue(number, out var value))
        {
            value = Add(Tag.BigInt, number, bytes);
            _ints[number] = value;
        }

        return value;
    }

    /// <summary>Throws if an int would exceed the maximum number of bits.</summary>
    public static int RequireBits(BigInteger bits)
    {
        if (bits > MaxBits)
        {
            throw OverBudgetException.Memory;
        }

        return (int)bits;
    }

    public T Define<T>(T definition)
        where T : Definition
    {
        definition.Value = Add(Tag.Definition, definition, BytesPerDefinition);
        return definition;
    }

    private Value Add(Tag tag, object entry, int bytes)
    {
        budget.Spend(20);
        _bytes += BytesPerEntry + bytes;
        if (_bytes > MaxBytes)
        {
            throw OverBudgetException.Memory;
        }

        _entries.Add(entry);
        return Value.Of(tag, _entries.Count - 1);
    }
}
