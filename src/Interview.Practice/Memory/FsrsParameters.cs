using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Practice.Memory;

/// <summary>The 21 numbers that fit FSRS-6 to a learner, called w0 to w20 in its description.</summary>
public sealed class FsrsParameters
{
    /// <summary>How many parameters FSRS-5 had. It lacked w19, and w20 was always 0.5.</summary>
    private const int Fsrs5Count = 19;

    private static readonly ImmutableArray<(double Min, double Max)> Bounds =
    [
        (0.001, 100), (0.001, 100), (0.001, 100), (0.001, 100), // w0 to w3: stability after the first review, in days
        (1, 10), (0.001, 4), (0.001, 4), (0.001, 0.75), // w4 to w7: difficulty
        (0, 4.5), (0, 0.8), (0.001, 3.5), // w8 to w10: stability when remembered
        (0.001, 5), (0.001, 0.25), (0.001, 0.9), (0, 4), // w11 to w14: stability when forgotten
        (0, 1), (1, 6), // w15 and w16: Hard and Easy
        (0, 2), (0, 2), (0, 0.8), // w17 to w19: reviews on the same day
        (0.1, 0.8), // w20: how fast the forgetting curve falls
    ];

    private FsrsParameters(ImmutableArray<double> weights)
    {
        Weights = weights;
    }

    /// <summary>The parameters that fit many learners best, to start with.</summary>
    /// <remarks>Fitted by the authors of FSRS-6 to the reviews of many users of Anki.</remarks>
    public static FsrsParameters Default { get; } = Of(
    [
        0.212, 1.2931, 2.3065, 8.2956,
        6.4133, 0.8334, 3.0194, 0.001,
        1.8722, 0.1666, 0.796,
        1.4835, 0.0614, 0.2629, 1.6483,
        0.6014, 1.8729,
        0.5425, 0.0912, 0.0658,
        0.1542,
    ]);

    /// <summary>The parameters, w0 first; always 21.</summary>
    public ImmutableArray<double> Weights { get; }

    /// <summary>Creates parameters from custom weights, such as those that Anki shows.</summary>
    /// <param name="weights">21 of FSRS-6, or 19 of FSRS-5; w0 first.</param>
    /// <exception cref="ArgumentException">There is a <see cref="Fault"/>.</exception>
    internal static FsrsParameters Of(ReadOnlySpan<double> weights)
    {
        if (Fault(weights) is { } fault)
        {
            throw new ArgumentException(fault, nameof(weights));
        }

        if (weights.Length == Fsrs5Count)
        {
            return new FsrsParameters([.. weights, 0, 0.5]);
        }

        return new FsrsParameters([.. weights]);
    }

    /// <summary>Validates weights, and returns an error message or null if they're valid.</summary>
    /// <param name="weights">The parameters, w0 first.</param>
    internal static string? Fault(ReadOnlySpan<double> weights)
    {
        if (weights.Length != Bounds.Length && weights.Length != Fsrs5Count)
        {
            return $"There must be 21 parameters (FSRS-6) or 19 (FSRS-5), not {weights.Length}.";
        }

        for (var i = 0; i < weights.Length; i++)
        {
            var (min, max) = Bounds[i];
            var isInRange = weights[i] >= min && weights[i] <= max;
            if (!isInRange)
            {
                return string.Create(
                    CultureInfo.InvariantCulture,
                    $"Parameter {i + 1} (w{i}) must be from {min} to {max}, not {weights[i]}.");
            }
        }

        return null;
    }
}
