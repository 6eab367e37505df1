using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Interview.Practice.Ratings;

/// <summary>
/// A learner's ability or a question's difficulty, on a common Glicko-2 scale.
/// Superseded by the app's <c>TopicEstimates</c>, which isn't public.
/// </summary>
/// <param name="Value">
/// The rating: 1500 for a new learner. Each 191 points triples the odds of a correct answer.
/// </param>
/// <param name="Deviation">The uncertainty: the true rating is within two deviations with 95% probability.</param>
/// <param name="Volatility">The daily fluctuation of the true rating, on the Glicko-2 scale. Must be positive.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
[StructLayout(LayoutKind.Auto)]
public readonly record struct Rating(double Value, double Deviation, double Volatility)
{
    /// <summary>The initial rating of a new learner. The first answers change it quickly.</summary>
    public static Rating Start { get; } = new(Value: 1500, MaxDeviation, Volatility: 0.09);

    /// <summary>The maximum deviation, which is that of a new learner.</summary>
    internal const double MaxDeviation = 500;
}
