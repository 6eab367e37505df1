namespace Interview.Mocks.Calculator;

/// <summary>A number with powers of bytes and seconds: 5 MB/s is 5,000,000 with the powers 1 and -1.</summary>
internal sealed record Measure(double Value, double BytePower = 0, double SecondPower = 0)
{
    public static Measure One { get; } = new(1);

    public static Measure Byte { get; } = new(1, BytePower: 1);

    /// <summary>The result of adding bytes to seconds. NaN carries it through the rest of a formula.</summary>
    private static Measure Mismatch { get; } = new(double.NaN, double.NaN, double.NaN);

    public bool IsMismatch => double.IsNaN(BytePower);

    /// <summary>Whether it has no unit.</summary>
    public bool IsCount => HasDimensionOf(One);

    public bool HasDimensionOf(Measure other) => BytePower == other.BytePower && SecondPower == other.SecondPower;

    public Measure Negate() => this with { Value = -Value };

    public Measure Add(Measure other) => HasDimensionOf(other) ? this with { Value = Value + other.Value } : Mismatch;

    public Measure Multiply(Measure other) =>
        new(Value * other.Value, BytePower + other.BytePower, SecondPower + other.SecondPower);

    public Measure Divide(Measure other) =>
        new(Value / other.Value, BytePower - other.BytePower, SecondPower - other.SecondPower);

    public Measure Raise(Measure exponent) => exponent.IsCount
        ? new(Math.Pow(Value, exponent.Value), BytePower * exponent.Value, SecondPower * exponent.Value)
        : Mismatch;
}
