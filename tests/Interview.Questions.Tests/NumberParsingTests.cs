using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Scripts;

namespace Interview.Questions.Tests;

public sealed class NumberParsingTests
{
    /// <summary>The table that the sizing sheet is tested with, too. Null means "not a number."</summary>
    public static IEnumerable<TheoryDataRow<string, double?>> SharedCases()
    {
        var json = File.ReadAllText(
            Path.Combine(Repository.Root, "tests", "Interview.Questions.Tests", "numbers.json"));
        return JsonSerializer.Deserialize<Dictionary<string, double?>>(json)!
            .Select(row => new TheoryDataRow<string, double?>(row.Key, row.Value));
    }

    [Theory, MemberData(nameof(SharedCases))]
    public void A_number_is_found_in_a_sentence(string text, double? expected) =>
        Assert.Equal(expected, StatedNumber.FindAll($"So {text} reads/s.").SingleOrDefault()?.Value);

    [Theory, MemberData(nameof(SharedCases))]
    public void A_number_is_parsed_as_a_quiz_answer(string text, double? expected)
    {
        var values = new AskedUnit("", "", "").Read(text).Values;

        Assert.Equal(expected, values.IsEmpty ? null : (double)values[0]);
    }

    [Theory]
    [InlineData("22 B links", new[] { 22e9, 22 })]
    [InlineData("500 B per link", new[] { 500, 500e9 })]
    [InlineData("200 m away", new[] { 200, 200e6 })]
    [InlineData("3.5T", new[] { 3.5, 3.5e12 })]
    [InlineData("3 500 GB disks", new[] { 3500.0, 3, 500 })]
    [InlineData("2 100k batches", new[] { 2100e3, 2, 100e3 })]
    [InlineData("70 * 10^5 seconds", new[] { 7e6, 70, 1e5 })]
    [InlineData("70 000 writes", new[] { 70e3 })]
    [InlineData("70 k writes", new[] { 70e3 })]
    [InlineData("10 k-means runs", new[] { 10.0 })]
    public void The_most_likely_reading_comes_first(string text, double[] expected) =>
        Assert.Equal(expected, Assert.Single(StatedNumber.FindAll(text)).Readings.Select(number => number.Value));

    [Theory]
    [InlineData("In 2024 500 users joined.", 2024, 500)]
    [InlineData("70 4200", 70, 4200)]
    [InlineData("3 100,000", 3, 100_000)]
    [InlineData("4\n500", 4, 500)]
    public void Adjacent_numbers_stay_separate(string text, double first, double second) =>
        Assert.Equal([first, second], StatedNumber.FindAll(text).Select(number => number.Value));

    [Fact]
    public void A_number_that_is_out_of_range_is_ignored() => Assert.Empty(StatedNumber.FindAll("9e99 or 10^99"));
}
