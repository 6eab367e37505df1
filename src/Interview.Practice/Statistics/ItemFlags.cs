namespace Interview.Practice.Statistics;

/// <summary>Flags a test's question only if chance can't explain its figures.</summary>
/// <remarks>
/// Each kind of flag is a one-sided significance test. Their levels add up to 9%, and each level is divided among the
/// test's questions (Bonferroni's correction). So fewer than one test in ten gets any flag by chance.
/// </remarks>
/// <param name="QuestionCount">The number of questions that are judged together, at least 1.</param>
public sealed record ItemFlags(int QuestionCount)
{
    /// <summary>A wrong key does the most harm, so its test gets the largest share.</summary>
    private const double CommonMistakeLevel = 0.05;

    private const double LevelPerFlag = 0.01;

    /// <summary>Praise asks nothing of the team, so it's judged for each question alone.</summary>
    private const double DiscriminatesLevel = 0.05;

    private const double MaxFacility = 0.95;
    private const double MinDiscrimination = 0.2;

    /// <summary>In a sound question, strong people choose the key at least twice as often as a wrong option.</summary>
    private const double MaxMistakeShare = 1.0 / 3;

    /// <summary>Determines whether people who do well on the other questions clearly do better on this one.</summary>
    public static bool Discriminates(ItemStatistics item) =>
        item.Discrimination?.Index is { } index
        && PValues.ComputeCorrelationAtMost(-index / 100, actual: 0, item.Count) < DiscriminatesLevel;

    /// <summary>Returns what's wrong with a question, or null if chance can explain its figures.</summary>
    /// <param name="guess">The average score from guessing, from 0 to 1, or null if guessing doesn't help.</param>
    public ItemFlag? Find(ItemStatistics item, double? guess)
    {
        if (item is not { Count: >= ItemStatistics.MinForDiscrimination, Facility: { } facility })
        {
            return null;
        }

        // Partial credit varies less than whole answers do, so counting it as whole answers errs toward no flag.
        var correct = Math.Round(facility / 100 * item.Count, digits: 6);
        if (IsSignificant(PValues.ComputeAtLeast((int)correct, item.Count, MaxFacility)))
        {
            return ItemFlag.TooEasy;
        }

        if (DiscriminatesLessThan(item, correlation: 0))
        {
            return ItemFlag.NegativeDiscrimination;
        }

        if (guess is > 0 and < 1
            && IsSignificant(PValues.ComputeAtLeast((int)(item.Count - correct), item.Count, 1 - guess.Value)))
        {
            return ItemFlag.BelowGuessing;
        }

        return DiscriminatesLessThan(item, MinDiscrimination) ? ItemFlag.LowDiscrimination : null;
    }

    /// <summary>Determines whether strong people agree on a wrong option, which suggests a wrong key.</summary>
    /// <param name="people">The number of people in the stronger half.</param>
    /// <param name="picks">How many of them chose the option.</param>
    /// <param name="keyPicks">How many of them chose as the key does instead.</param>
    /// <param name="wrongOptions">The number of wrong options, each of which is tested.</param>
    public bool IsCommonMistake(int people, int picks, int keyPicks, int wrongOptions)
    {
        var level = CommonMistakeLevel / QuestionCount / wrongOptions;
        return 2 * picks > people && PValues.ComputeAtLeast(picks, picks + keyPicks, MaxMistakeShare) < level;
    }

    private bool DiscriminatesLessThan(ItemStatistics item, double correlation) =>
        item.Discrimination?.Index is { } index
        && IsSignificant(PValues.ComputeCorrelationAtMost(index / 100, correlation, item.Count));

    private bool IsSignificant(double pValue) => pValue < LevelPerFlag / QuestionCount;
}
