namespace Interview.Questions.Checking;

/// <summary>How often the options with a cue, such as giving a reason, include the key.</summary>
/// <param name="Cue">The name of the cue.</param>
/// <param name="Questions">The number of questions in which it sets some options apart.</param>
/// <param name="Keys">The number of those questions in which a cued option is correct.</param>
/// <param name="ExpectedKeys">The same number for keys that are chosen at random.</param>
/// <param name="StandardDeviation">How much that number varies by chance.</param>
public sealed record CueResult(string Cue, int Questions, int Keys, double ExpectedKeys, double StandardDeviation)
{
    /// <summary>A difference of more than this many standard deviations isn't put down to chance.</summary>
    private const double SignificantDeviations = 2.5;

    /// <summary>Whether such options are the key at most half as often as expected, and not by chance.</summary>
    public bool RulesOut => IsSignificant && Keys <= ExpectedKeys / 2;

    /// <summary>Whether uncued options are correct at most half as often as expected, and not by chance.</summary>
    public bool RulesOutOthers => IsSignificant && Questions - Keys <= (Questions - ExpectedKeys) / 2;

    private bool IsSignificant => Math.Abs(Keys - ExpectedKeys) > SignificantDeviations * StandardDeviation;
}
