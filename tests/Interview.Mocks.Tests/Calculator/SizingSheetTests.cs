using System.Collections.ObjectModel;
using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Mocks.Calculator;

namespace Interview.Mocks.Tests.Calculator;

public sealed class SizingSheetTests
{
    /// <summary>The table that quizzes and sentences are tested with, too. Null means "not a number."</summary>
    public static IEnumerable<TheoryDataRow<string, double?>> SharedCases()
    {
        var path = Path.Combine(Repository.Root, "tests", "Interview.Questions.Tests", "numbers.json");
        return JsonSerializer.Deserialize<Dictionary<string, double?>>(File.ReadAllText(path))!
            .Select(row => new TheoryDataRow<string, double?>(row.Key.Replace('\u202F', ' '), row.Value));
    }

    [Theory, MemberData(nameof(SharedCases))]
    public void A_formula_reads_a_number_as_a_quiz_does(string text, double? expected) => Assert.Equal(
        expected, FormulaParser.Evaluate(text, ReadOnlyDictionary<string, Measure>.Empty, allowsLabels: false)?.Value);

    [Theory]
    [InlineData("keys = 6M / day", "69/s")]
    [InlineData("backups = 2 / day", "2/day")]
    [InlineData("storage = 2M * 500 KB", "1 TB")]
    [InlineData("storage = 6M * 500B", "3 GB")]
    [InlineData("copy = 1 TB / 50 MB/s", "5.6 hours")]
    [InlineData("2 + 3 * 4", "14")]
    [InlineData("(2 + 3) * 4", "20")]
    [InlineData("- writes = 6M / 86,400 s = 70/s # at noon", "69/s")]
    public void A_result_is_shown_in_a_fitting_unit(string line, string expected) =>
        Assert.Equal([expected], SizingSheet.Calculate(line));

    [Fact]
    public void A_line_can_use_the_longest_matching_name_from_above() => Assert.Equal(
        ["3", "75/s", "4.5K/s"], SizingSheet.Calculate("peak = 3\r\nPeak writes = 75/s\r\nreads = peak writes * 60"));

    [Fact]
    public void Mismatched_units_are_flagged() => Assert.Equal(["?"], SizingSheet.Calculate("5 GB + 3 s"));

    [Theory]
    [InlineData("Mostly reads")]
    [InlineData("2024")]
    [InlineData("10-20 ms")]
    [InlineData("24/7")]
    [InlineData("5 GB")]
    [InlineData("1 / 0")]
    [InlineData("9^9^9")]
    public void Prose_figures_and_infinite_values_have_no_result(string line) =>
        Assert.Equal([""], SizingSheet.Calculate(line));
}
