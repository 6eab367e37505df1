namespace Interview.Simulation.DataTypes;

/// <summary>A last-write-wins register CRDT, which keeps only the write with the highest timestamp.</summary>
/// <typeparam name="T">The value type, compared with its default equality.</typeparam>
/// <typeparam name="TStamp">A totally ordered timestamp type, such as <see cref="Clocks.Stamp"/>.</typeparam>
/// <param name="Value">The current value.</param>
/// <param name="WrittenAt">The write's unique timestamp.</param>
/// <remarks>
/// M. Shapiro et al., INRIA RR-7506, 2011, section 3.2.1. It converges, but the write that survives is the one with the
/// larger stamp, which is the later one only as far as the clocks agree.
/// </remarks>
internal sealed record LwwRegister<T, TStamp>(T Value, TStamp WrittenAt) : IMergeable<LwwRegister<T, TStamp>>
    where TStamp : IComparable<TStamp>
{
    /// <summary>Returns the register after a write, or unchanged if the write's timestamp is older.</summary>
    /// <param name="at">The write's unique timestamp.</param>
    /// <exception cref="ArgumentException">Another value was written with the same stamp.</exception>
    public LwwRegister<T, TStamp> Write(T value, TStamp at) => Merge(new LwwRegister<T, TStamp>(value, at));

    /// <summary>Returns the register with the higher timestamp.</summary>
    /// <param name="other">The state of another replica.</param>
    /// <exception cref="ArgumentException">Another value was written with the same stamp.</exception>
    public LwwRegister<T, TStamp> Merge(LwwRegister<T, TStamp> other)
    {
        var order = other.WrittenAt.CompareTo(WrittenAt);
        if (order == 0 && !other.Equals(this))
        {
            throw new ArgumentException($"Two values were written with the stamp {WrittenAt}.", nameof(other));
        }

        return order > 0 ? other : this;
    }
}
