using System.Collections.Immutable;

namespace Interview.Practice.Hiring;

/// <summary>A group's selection rate, compared with the highest rate of any group.</summary>
/// <remarks>The four-fifths rule of the Uniform Guidelines, 29 CFR 1607.4(D).</remarks>
public sealed record AdverseImpact
{
    /// <summary>The minimum responses to show a group. Fewer would be unreliable and identify people.</summary>
    public const int MinAnswers = 10;

    private const double FourFifths = 0.8;
    private const double Significance = 0.05;

    private AdverseImpact(string group, int answers, double rate, double ratio, double pValue)
    {
        Group = group;
        Answers = answers;
        Rate = rate;
        Ratio = ratio;
        PValue = pValue;
    }

    /// <summary>The group's name.</summary>
    public string Group { get; }

    /// <summary>The number of candidates who self-identified with the group.</summary>
    public int Answers { get; }

    /// <summary>The share of the group that advanced, from 0 to 1.</summary>
    public double Rate { get; }

    /// <summary>The impact ratio: the group's rate divided by the highest rate, from 0 to 1.</summary>
    public double Ratio { get; }

    /// <summary>The <see cref="FisherTest"/> p-value against the top group, from unweighted counts.</summary>
    public double PValue { get; }

    /// <summary>Whether its rate is under four fifths of the highest.</summary>
    public bool IsBigGap => Math.Round(Ratio, digits: 9) < FourFifths;

    /// <summary>Whether the gap isn't statistically significant.</summary>
    public bool MayBeChance => PValue >= Significance;

    /// <summary>Returns the groups with enough responses, highest rate first, or none if fewer than two.</summary>
    /// <param name="everyone">All candidates with a decision, whether or not they self-identified.</param>
    /// <param name="answers">The candidates who self-identified, keyed by group name.</param>
    /// <remarks>Those who advance may answer more often than the rest, so each side's answers are weighted.</remarks>
    public static ImmutableArray<AdverseImpact> Compute(
        GroupCount everyone, IReadOnlyDictionary<string, GroupCount> answers)
    {
        var advancedWeight = Weight(everyone.Advanced, answers.Values.Sum(count => count.Advanced));
        var declinedWeight = Weight(everyone.Declined, answers.Values.Sum(count => count.Declined));
        var groups = answers
            .Where(group => group.Value.All >= MinAnswers)
            .Select(group => (Name: group.Key, Count: group.Value, Rate: RateOf(group.Value)))
            .OrderByDescending(group => group.Rate)
            .ThenBy(group => group.Name, StringComparer.Ordinal)
            .ToList();
        if (groups.Count < 2)
        {
            return [];
        }

        var best = groups[0];
        return
        [
            .. groups.Select(group => new AdverseImpact(
                group.Name,
                group.Count.All,
                group.Rate,
                ratio: best.Rate > 0 ? group.Rate / best.Rate : 1,
                FisherTest.PValue(group.Count, best.Count))),
        ];

        double RateOf(GroupCount count)
        {
            var advanced = count.Advanced * advancedWeight;
            var declined = count.Declined * declinedWeight;
            return advanced / (advanced + declined);
        }
    }

    /// <summary>Returns the people per response: at least 1, even if a decision changed afterward.</summary>
    private static double Weight(int people, int answers) => Math.Max(1, (double)people / Math.Max(1, answers));
}
