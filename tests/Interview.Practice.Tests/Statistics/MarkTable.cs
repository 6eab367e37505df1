using System.Globalization;
using Interview.Practice.Statistics;

namespace Interview.Practice.Tests.Statistics;

/// <summary>Parses a table of scores, with a row per person and a column per question.</summary>
internal static class MarkTable
{
    public static TestStatistics Statistics(double[] highest, IEnumerable<string> people) =>
        TestStatistics.Of(highest, [.. people.Select(Marks)]);

    private static double[] Marks(string person) =>
        [.. person.Split(' ').Select(mark => double.Parse(mark, CultureInfo.InvariantCulture))];
}
