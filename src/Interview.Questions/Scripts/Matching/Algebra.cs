using System.Numerics;
using System.Runtime.CompilerServices;

namespace Interview.Questions.Scripts.Matching;

/// <summary>The linear algebra for training and running the <see cref="Classifier"/>.</summary>
/// <remarks>System.Numerics.Tensors has no Cholesky factorization, and no dot product with bytes.</remarks>
public static class Algebra
{
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static float Dot(ReadOnlySpan<float> left, ReadOnlySpan<float> right)
    {
        var sums = Vector<float>.Zero;
        var index = 0;
        for (; index <= left.Length - Vector<float>.Count; index += Vector<float>.Count)
        {
            sums += new Vector<float>(left[index..]) * new Vector<float>(right[index..]);
        }

        var sum = Vector.Sum(sums);
        for (; index < left.Length; index++)
        {
            sum += left[index] * right[index];
        }

        return sum;
    }

    /// <summary>Returns the dot product with signed bytes. The length must be a multiple of 64.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static float Dot(ReadOnlySpan<float> left, ReadOnlySpan<sbyte> right)
    {
        var sums = Vector<float>.Zero;
        var count = Vector<float>.Count;
        for (var index = 0; index < left.Length; index += Vector<sbyte>.Count)
        {
            // One vector of bytes widens to four vectors of floats.
            Vector.Widen(new Vector<sbyte>(right[index..]), out var low, out var high);
            sums += (new Vector<float>(left[index..]) * Vector.ConvertToSingle(Vector.WidenLower(low)))
                + (new Vector<float>(left[(index + count)..]) * Vector.ConvertToSingle(Vector.WidenUpper(low)))
                + (new Vector<float>(left[(index + (2 * count))..]) * Vector.ConvertToSingle(Vector.WidenLower(high)))
                + (new Vector<float>(left[(index + (3 * count))..]) * Vector.ConvertToSingle(Vector.WidenUpper(high)));
        }

        return Vector.Sum(sums);
    }

    /// <summary>Replaces the lower triangle of a positive definite matrix by its Cholesky factor.</summary>
    internal static void Factor(float[][] rows)
    {
        foreach (var row in rows)
        {
            for (var column = 0; column < row.Length; column++)
            {
                var rest = row[column] - Dot(row.AsSpan(0, column), rows[column]);
                row[column] = column == row.Length - 1 ? MathF.Sqrt(rest) : rest / rows[column][column];
            }
        }
    }

    /// <summary>Solves Ax = b in place, given the Cholesky factor of A.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Solve(float[][] factor, float[] b)
    {
        for (var row = 0; row < b.Length; row++)
        {
            b[row] = (b[row] - Dot(b.AsSpan(0, row), factor[row])) / factor[row][row];
        }

        for (var row = b.Length - 1; row >= 0; row--)
        {
            b[row] /= factor[row][row];
            var x = b[row];
            var factorRow = factor[row];
            for (var column = 0; column < row; column++)
            {
                b[column] -= x * factorRow[column];
            }
        }
    }
}
