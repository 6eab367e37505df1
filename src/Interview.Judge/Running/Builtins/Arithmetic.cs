using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Arithmetic on Python's arbitrary-precision ints and floats.</summary>
internal static class Arithmetic
{
    /// <summary>The number of bits that a double stores after its binary point.</summary>
    private const int FractionBits = 52;

    /// <summary>The limit on the number of digits to round to, on either side of the decimal point.</summary>
    private const int MaxRoundingPlaces = 400;

    public static Value Calculate(this Machine m, Operator op, Value left, Value right)
    {
        if (left.Tag == Tag.SmallInt && right.Tag == Tag.SmallInt && op is Operator.Add or Operator.Subtract)
        {
            return m.Pool.Int((long)left.Payload + (op == Operator.Add ? right.Payload : -right.Payload));
        }

        m.Budget.Spend(3);
        if (op is Operator.Divide or Operator.FloorDivide or Operator.Modulo && !m.IsTrue(right))
        {
            throw m.Error("ZeroDivisionError", "division by zero");
        }

        var isBitwise = op is Operator.And or Operator.Or or Operator.Xor;
        if (m.NeedsFloats(op, left, right))
        {
            if (isBitwise || op is Operator.ShiftLeft or Operator.ShiftRight)
            {
                throw m.Unsupported(op, left, right);
            }

            return m.Pool.Float(m.CalculateFloat(op, m.ToDouble(left), m.ToDouble(right)));
        }

        var result = m.CalculateInt(op, m.ToInteger(left), m.ToInteger(right));
        if (isBitwise && left.IsBool && right.IsBool)
        {
            return !result.IsZero;
        }

        return m.Pool.Int(result);
    }

    /// <summary>Converts a float with no fractional part to a Python int.</summary>
    public static Value FloatToInt(this Machine m, double whole)
    {
        if (double.IsNaN(whole))
        {
            throw m.ValueError("cannot convert float NaN to integer");
        }

        if (double.IsInfinity(whole))
        {
            throw m.Error("OverflowError", "cannot convert float infinity to integer");
        }

        return m.Pool.Int(new BigInteger(whole));
    }

    /// <summary>Multiplies a finite float by a power of ten and rounds exactly, with ties to even.</summary>
    public static BigInteger Scale(double number, int digits)
    {
        var exponent = number == 0 ? 0 : Math.ILogB(number) - FractionBits;
        var significand = new BigInteger(Math.ScaleB(number, -exponent));

        // The result is significand × 2^exponent × 10^digits, and negative powers go into the denominator.
        var numerator = (significand << Math.Max(exponent, 0)) * BigInteger.Pow(10, Math.Max(digits, 0));
        var denominator = BigInteger.Pow(10, Math.Max(-digits, 0)) << Math.Max(-exponent, 0);
        return DivideRounded(numerator, denominator);
    }

    public static Value Round(this Machine m, Value number, Value digits)
    {
        var places = digits.IsGiven ? (int)Math.Clamp(m.ToIndex(digits), -MaxRoundingPlaces, MaxRoundingPlaces) : 0;
        m.Budget.Spend(50 + Math.Abs(places));
        if (number.IsInt)
        {
            var unit = BigInteger.Pow(10, Math.Max(-places, 0));
            return m.Pool.Int(DivideRounded(m.ToInteger(number), unit) * unit);
        }

        var real = m.ToDouble(number);
        if (!digits.IsGiven)
        {
            return m.FloatToInt(Math.Round(real, MidpointRounding.ToEven));
        }

        if (!double.IsFinite(real))
        {
            return number;
        }

        var rounded = double.Parse($"{Scale(real, places)}E{-places}", null);
        return m.Pool.Float(Math.CopySign(rounded, real));
    }

    private static bool NeedsFloats(this Machine m, Operator op, Value left, Value right)
    {
        if (!left.IsInt || !right.IsInt)
        {
            return true;
        }

        return op == Operator.Divide || (op == Operator.Power && m.ToInteger(right) < 0);
    }

    private static BigInteger DivideRounded(BigInteger numerator, BigInteger denominator)
    {
        var (quotient, remainder) = BigInteger.DivRem(BigInteger.Abs(numerator), denominator);
        var comparedToHalf = (2 * remainder).CompareTo(denominator);
        var roundsUp = comparedToHalf > 0 || (comparedToHalf == 0 && !quotient.IsEven);
        return numerator.Sign * (roundsUp ? quotient + 1 : quotient);
    }

    private static BigInteger CalculateInt(this Machine m, Operator op, BigInteger left, BigInteger right)
    {
        m.Budget.Spend(left.GetBitLength() * right.GetBitLength() / 8192);
        if (op is Operator.ShiftLeft or Operator.ShiftRight && right < 0)
        {
            throw m.ValueError("negative shift count");
        }

        return op switch
        {
            Operator.Add => left + right,
            Operator.Subtract => left - right,
            Operator.Multiply => left * right,
            Operator.FloorDivide => (left - Modulo(left, right)) / right,
            Operator.Modulo => Modulo(left, right),
            Operator.Power => Power(left, right),
            Operator.ShiftLeft => left << ValuePool.RequireBits(right),
            Operator.ShiftRight => left >> (int)BigInteger.Min(right, int.MaxValue),
            Operator.And => left & right,
            Operator.Or => left | right,
            _ => left ^ right,
        };
    }

    private static BigInteger Power(BigInteger number, BigInteger exponent)
    {
        if (BigInteger.Abs(number) > 1)
        {
            ValuePool.RequireBits((BigInteger.Abs(number).GetBitLength() - 1) * exponent);
            return BigInteger.Pow(number, (int)exponent);
        }

        // The powers of -1, 0, and 1 stay small, even if the exponent doesn't fit in an int.
        if (exponent.IsZero)
        {
            return 1;
        }

        return exponent.IsEven ? number * number : number;
    }

    /// <summary>Python's remainder, which has the sign of the divisor.</summary>
    private static BigInteger Modulo(BigInteger left, BigInteger right)
    {
        var remainder = left % right;
        var signsDiffer = remainder.Sign * right.Sign < 0;
        return signsDiffer ? remainder + right : remainder;
    }

    private static double CalculateFloat(this Machine m, Operator op, double left, double right) => op switch
    {
        Operator.Add => left + right,
        Operator.Subtract => left - right,
        Operator.Multiply => left * right,
        Operator.Divide => left / right,
        Operator.FloorDivide => FloorDivide(left, right),
        Operator.Modulo => Modulo(left, right),
        _ => m.FloatPower(left, right),
    };

    private static double FloorDivide(double left, double right)
    {
        var floor = Math.Round((left - Modulo(left, right)) / right);
        return floor == 0 ? Math.CopySign(0, left / right) : floor;
    }

    private static double FloatPower(this Machine m, double number, double exponent)
    {
        if (number == 0 && exponent < 0)
        {
            throw m.Error("ZeroDivisionError", "0.0 cannot be raised to a negative power");
        }

        if (number < 0 && !double.IsInteger(exponent))
        {
            throw new UnsupportedException("The judge doesn't support complex numbers.");
        }

        var power = Math.Pow(number, exponent);
        if (double.IsInfinity(power) && double.IsFinite(number) && double.IsFinite(exponent))
        {
            throw m.Error("OverflowError", "Numerical result out of range");
        }

        return power;
    }

    private static double Modulo(double left, double right)
    {
        var remainder = left % right;
        if (remainder == 0)
        {
            return Math.CopySign(0, right);
        }

        var signsDiffer = (remainder < 0) != (right < 0);
        return signsDiffer ? remainder + right : remainder;
    }
}
