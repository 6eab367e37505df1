using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>A call's arguments: an optional <c>self</c>, then positional values, then keyword values.</summary>
internal readonly ref struct Arguments(Value self, ReadOnlySpan<Value> values, ReadOnlySpan<Value> keywords = default)
{
    private readonly ReadOnlySpan<Value> _values = values;

    public ReadOnlySpan<Value> Keywords { get; } = keywords;

    /// <summary>The number of positional arguments, including <c>self</c>.</summary>
    public int Count => _values.Length - Keywords.Length + (self.IsSet ? 1 : 0);

    public Value this[int index]
    {
        get
        {
            if (!self.IsSet)
            {
                return _values[index];
            }

            return index == 0 ? self : _values[index - 1];
        }
    }

    /// <summary>Returns these arguments with a value prepended.</summary>
    public Arguments Prepend(Value first) => new(first, self.IsSet ? All() : _values, Keywords);

    public Value[] All() => self.IsSet ? [self, .. _values] : [.. _values];
}
