using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Arithmetic on Python's arbitrary-precision ints and floats.</summary>
internal static class Arithmetic
{
    public static Value Calculate(this Machine m, Operator op, Value left, Value right)
    {
        if (left.Tag == Tag.SmallInt && right.Tag == Tag.SmallInt && op <= Operator.Subtract)
        {
            return m.Pool.Int((long)left.Payload + (op == Operator.Add ? right.Payload : -right.Payload));
        }

        m.Budget.Spend(3);
        if (op is Operator.Divide or Operator.FloorDivide or Operator.Modulo && !m.IsTrue(right))
        {
            throw m.Error("ZeroDivisionError", "division by zero");
        }

        if (!left.IsInt || !right.IsInt || op == Operator.Divide || (op == Operator.Power && m.ToInteger(right) < 0))
        {
            if (op <= Operator.Power)
            {
                return m.Pool.Float(m.CalculateFloat(op, m.ToDouble(left), m.ToDouble(right)));
            }

            throw m.Unsupported(op, left, right);
        }

        var result = m.CalculateInt(op, m.ToInteger(left), m.ToInteger(right));
        return op >= Operator.And && left.IsBool && right.IsBool ? !result.IsZero : m.Pool.Int(result);
    }

    /// <summary>Converts a float with no fractional part to a Python int.</summary>
    public static Value FloatToInt(this Machine m, double whole) => m.Pool.Int(
        double.IsFinite(whole) ? new BigInteger(whole)
        : double.IsNaN(whole) ? throw m.ValueError("cannot convert float NaN to integer")
        : throw m.Error("OverflowError", "cannot convert float infinity to integer"));

    /// <summary>Multiplies a finite float by a power of ten and rounds exactly, with ties to even.</summary>
    public static BigInteger Scale(double number, int digits)
    {
        var exponent = number == 0 ? 0 : Math.ILogB(number) - 52;
        var numerator = (new BigInteger(Math.ScaleB(number, -exponent)) << Math.Max(exponent, 0))
            * BigInteger.Pow(10, Math.Max(digits, 0));
        return DivideRounded(numerator, BigInteger.Pow(10, Math.Max(-digits, 0)) << Math.Max(-exponent, 0));
    }

    public static Value Round(this Machine m, Value number, Value digits)
    {
        var places = digits.IsGiven ? (int)Math.Clamp(m.ToIndex(digits), -400, 400) : 0;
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

        return m.Pool.Float(Math.CopySign(double.Parse($"{Scale(real, places)}E{-places}", null), real));
    }

    private static BigInteger DivideRounded(BigInteger numerator, BigInteger denominator)
    {
        var (quotient, remainder) = BigInteger.DivRem(BigInteger.Abs(numerator), denominator);
        var half = (2 * remainder).CompareTo(denominator);
        return numerator.Sign * (half > 0 || (half == 0 && !quotient.IsEven) ? quotient + 1 : quotient);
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
            Operator.Power when BigInteger.Abs(left) <= 1 => right.IsZero ? 1 : right.IsEven ? left * left : left,
            Operator.Power when Pool.RequireBits((BigInteger.Abs(left).GetBitLength() - 1) * right) >= 0 =>
                BigInteger.Pow(left, (int)right),
            Operator.ShiftLeft => left << Pool.RequireBits(right),
            Operator.ShiftRight => left >> (int)BigInteger.Min(right, int.MaxValue),
            Operator.And => left & right,
            Operator.Or => left | right,
            _ => left ^ right,
        };
    }

    private static BigInteger Modulo(BigInteger left, BigInteger right) =>
        left % right is var rest && rest.Sign * right.Sign < 0 ? rest + right : rest;

    private static double CalculateFloat(this Machine m, Operator op, double left, double right) => op switch
    {
        Operator.Add => left + right,
        Operator.Subtract => left - right,
        Operator.Multiply => left * right,
        Operator.Divide => left / right,
        Operator.FloorDivide => Math.Round((left - Modulo(left, right)) / right) is var floor && floor == 0
            ? Math.CopySign(0, left / right)
            : floor,
        Operator.Modulo => Modulo(left, right),
        _ when left == 0 && right < 0 => throw m.Error("ZeroDivisionError", "0.0 cannot be raised to a negative power"),
        _ when left < 0 && !double.IsInteger(right) =>
            throw new UnsupportedException("The judge doesn't support complex numbers."),
        _ => Math.Pow(left, right) is var power && double.IsInfinity(power) && double.IsFinite(left + right)
            ? throw m.Error("OverflowError", "Numerical result out of range")
            : power,
    };

    private static double Modulo(double left, double right) => (left % right) switch
    {
        0 => Math.CopySign(0, right),
        var rest => rest < 0 != right < 0 ? rest + right : rest,
    };
}
