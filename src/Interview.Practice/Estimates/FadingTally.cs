using System.Runtime.InteropServices;

namespace Interview.Practice.Estimates;

/// <summary>Weighted first tries. Each one fades the older ones, so the weights never exceed 1 / fade.</summary>
/// <param name="Right">The weight of the correct answers.</param>
/// <param name="Asked">The weight of all answers.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct FadingTally(double Right, double Asked)
{
    public FadingTally Add(bool isRight, double weight, double fade)
    {
        var faded = Fade(weight * fade);
        var rightWeight = isRight ? weight : 0;
        return new FadingTally(faded.Right + rightWeight, faded.Asked + weight);
    }

    public FadingTally Fade(double share) => new(Right * (1 - share), Asked * (1 - share));

    /// <summary>Gets the share of correct answers, with a prior that counts as a number of extra answers.</summary>
    public double Estimate(double prior, double priorWeight) => (Right + (priorWeight * prior)) / (Asked + priorWeight);
}
