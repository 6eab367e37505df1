using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Estimates;

/// <summary>Finds estimates that are far off. A number whose meaning is uncertain is left alone.</summary>
internal static partial class EstimateOutliers
{
    /// <summary>Catches a power-of-ten error even if it starts from the edge of the correct range.</summary>
    private const double FarOffFactor = 8;

    /// <summary>
    /// Fewer requests per second per server means too many servers. A server count below this is never questioned.
    /// </summary>
    private const int MinQpsPerServer = 100;

    /// <summary>How many of a script's first rates are taken as the incoming traffic.</summary>
    private const int TrafficRateCount = 2;

    /// <summary>How many times smaller than the expected unit an estimate's unit may be, such as GB for TB.</summary>
    private const int MaxUnitRatio = 1000;

    /// <summary>Lists each outlier's subject and its text, such as "5,000 servers".</summary>
    public static IEnumerable<(string Subject, string Text)> Find(Utterance text, MockScript script) =>
        text.Sentences.SelectMany(sentence => FindFarOff(sentence, script).Concat(FindExcessServers(sentence, script)));

    private static IEnumerable<(string, string)> FindFarOff(Utterance sentence, MockScript script) =>
        from estimate in EstimateReader.Read(sentence)
        where !estimate.IsQualified
        let subjects = script.Numbers.Where(expected => IsClearlyAbout(estimate, expected, script)).ToList()
        where subjects.Count > 0
            && subjects.TrueForAll(expected => IsFarOff(estimate.ConvertTo(expected)!.Value, expected))
            && !EstimateChecker.HasOtherMeaning(estimate, subjects[0], script)
        select (subjects[0].Of, estimate.Text);

    private static bool IsClearlyAbout(Estimate estimate, ExpectedNumber expected, MockScript script)
    {
        if (estimate.ConvertTo(expected) is null || estimate.IsAbout(expected, script) != true)
        {
            return false;
        }

        if (estimate.Unit.Dimension == Dimension.Count)
        {
            return estimate.Unit.Period is not null || new Phrases(expected.Unit).AreIn(estimate.Suffix);
        }

        // A design has many sizes and durations, so a related word isn't enough.
        var name = Stems.Extract(expected.Of).Except(Stems.StopWords, StringComparer.Ordinal).Take(1);
        return name.All(estimate.Label.Stems.Concat(estimate.Suffix.Stems).Contains)
            && estimate.Unit.Period == EstimateUnit.FindPeriod(expected.Of)
            && estimate.Unit.Factor * MaxUnitRatio >= EstimateUnit.Parse(expected.Unit).Factor;
    }

    /// <summary>
    /// A range mostly runs from the mean to the peak, so ten times the mean may still be right. A value far above an
    /// exact range counts something else, such as the 62 characters of an alphabet.
    /// </summary>
    private static bool IsFarOff(double value, ExpectedNumber expected)
    {
        if (expected.IsExact)
        {
            return !EstimateChecker.Matches(value, expected) && value <= expected.To * 2;
        }

        var isFarBelow = value * FarOffFactor < expected.From;
        var isFarAbove = value > Math.Max(expected.From * FarOffFactor, expected.To * 2);
        return isFarBelow || isFarAbove;
    }

    private static IEnumerable<(string, string)> FindExcessServers(Utterance sentence, MockScript script) =>
        from number in sentence.Numbers
        let unit = Machines.Match(number.After)
        where unit.Success && number.Value > GetMaxServers(script)
        select ("servers", number.Written + unit.Value);

    private static double GetMaxServers(MockScript script)
    {
        // A script begins with the traffic. Later rates count rows or messages within the system.
        var requests = script.Numbers.Where(number => number.Unit == "a second")
            .Take(TrafficRateCount)
            .Max(number => (double?)number.To) ?? double.PositiveInfinity;
        return script.StatedNumbers.Where(number => Machines.IsMatch(number.After))
            .Select(number => number.Value * FarOffFactor)
            .Append(requests / MinQpsPerServer)
            .Append(MinQpsPerServer)
            .Max();
    }

    [GeneratedRegex(
        @"^(\s+(?!virtual|trie|tree|leaf|to|on|from|across)[a-z]+)?"
        + @"\s+(servers|machines|instances|nodes|hosts|workers|brokers|gateways)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Machines { get; }
}
