using Interview.Mocks.Calculator;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Tests.Calculator;

public sealed class EstimateCalculatorTests
{
    [Theory]
    [InlineData("6M / day", "a second", 69.4)]
    [InlineData("6 mil daily", "a second", 69.4)]
    [InlineData("6M / 86,400 = 70", "a second", 70)]
    [InlineData("about 4.2k", "a second", 4200)]
    [InlineData("4,200 reads per second", "a second", 4200)]
    [InlineData("2/s", "a minute", 120)]
    [InlineData("2/s", "an hour", 7200)]
    [InlineData("2/s", "a day", 173_000)]
    [InlineData("6M * 365 * 10", "links", 21.9e9)]
    [InlineData("22 b", "links", 22e9)]
    [InlineData("22B", "links", 22e9)]
    [InlineData("11,000 GB", "TB", 11)]
    [InlineData("11T", "TB", 11)]
    [InlineData("3 terabytes", "GB", 3000)]
    [InlineData("1M * 100 bytes", "MB", 100)]
    [InlineData("500 TB", "PB", 0.5)]
    [InlineData("3 GB", "TB a day", 0.003)]
    [InlineData("1 MB/s", "GB a day", 86.4)]
    [InlineData("1 TB/s", "PB a day", 86.4)]
    [InlineData("86.4 TB / day", "GB a second", 1)]
    [InlineData("1 Gbps", "MB a second", 125)]
    [InlineData("1 GB/s", "Gbit a second", 8)]
    [InlineData("500 Gbit/s", "Tbit a second", 0.5)]
    [InlineData("600 / minute", "tokens a second", 10)]
    [InlineData("20 TB / 125 MB/s", "days", 1.85)]
    [InlineData("90 min", "hours", 1.5)]
    [InlineData("5m", "minutes", 5)]
    [InlineData("2 minutes", "seconds", 120)]
    [InlineData("0.2 s", "ms", 200)]
    [InlineData("0.05 ms", "µs", 50)]
    [InlineData("39 percent", "%", 39)]
    [InlineData("20M / day", "a second", 231)]
    [InlineData("20M/86400", "a second", 231)]
    [InlineData("20,000,000/100k", "a second", 200)]
    [InlineData("20M daily rides", "a second", 231)]
    [InlineData("20 million divided by 86 400", "a second", 231)]
    [InlineData("2 × 10⁷ / (24 * 60 * 60)", "a second", 231)]
    [InlineData("20M Per Day", "a second", 231)]
    [InlineData("10M X 2 A DAY", "a second", 231)]
    [InlineData("20M per day / 86,400", "a second", 231)]
    [InlineData("20M/day / 100k", "a second", 200)]
    [InlineData("10M daily active users * 2 / 86400 s", "a second", 231)]
    [InlineData("10M daily active users * 2 / 86400", "a second", 231)]
    [InlineData("86.4 GB a day / 86400", "MB a second", 1)]
    [InlineData("20M / day / 1000", "a second", 0.231)]
    [InlineData("22B * 500B", "TB", 11)]
    [InlineData("4 kqps", "a second", 4000)]
    [InlineData("1,5 TB * 2", "GB", 3000)]
    [InlineData("1.250 TB", "GB", 1250)]
    [InlineData("1 GiB", "MB", 1070)]
    [InlineData("100 MBps", "MB a second", 100)]
    [InlineData("10% of 500", "servers", 50)]
    [InlineData("50% * 78%", "%", 39)]
    [InlineData("99.900", "%", 99.9)]
    [InlineData("3/4 million", "links", 750_000)]
    [InlineData("seven", "characters", 7)]
    [InlineData("half a million", "links", 500_000)]
    [InlineData("5 hundred thousand", "links", 500_000)]
    [InlineData("1h30m", "minutes", 90)]
    [InlineData("$80", "dollars", 80)]
    public void An_estimate_is_converted_to_the_unit_of_its_field(string typed, string unit, double expected) =>
        Assert.InRange(Calculate(typed, unit) ?? double.NaN, expected * 0.995, expected * 1.005);

    [Theory]
    [InlineData("", "TB")]
    [InlineData("lots", "TB")]
    [InlineData("100-50", "a second")]
    [InlineData("5 to 10 TB", "TB")]
    [InlineData("5 GB", "a second")]
    [InlineData("1 / 0", "links")]
    [InlineData("-5", "links")]
    [InlineData("no idea", "a second")]
    [InlineData("1M /", "a second")]
    [InlineData("70 or 700", "a second")]
    [InlineData("more than 1", "a second")]
    [InlineData("2 hundred and fifty", "links")]
    [InlineData("7 and a half", "links")]
    [InlineData("5 raw GB", "TB")]
    [InlineData("5 GB + 3 s", "GB")]
    [InlineData("0 / 0", "links")]
    [InlineData("NaN", "links")]
    [InlineData("Infinity", "links")]
    [InlineData("1e999", "links")]
    [InlineData("9^9^9^9", "links")]
    [InlineData("(-8)^0.5", "links")]
    [InlineData("(2 + 3", "links")]
    [InlineData("٧ * 2", "links")]
    public void Text_that_is_not_one_quantity_of_the_right_kind_has_no_value(string typed, string unit) =>
        Assert.Null(Calculate(typed, unit));

    [Theory]
    [InlineData(149, 7.0)]
    [InlineData(100_000, null)]
    public void Deep_nesting_is_read_up_to_the_length_limit(int depth, double? expected) =>
        Assert.Equal(expected, Calculate($"{new string('(', depth)}7{new string(')', depth)}", "links"));

    [Fact]
    public void Every_shipped_estimate_takes_a_number_a_formula_and_its_own_unit()
    {
        var numbers = PlayedMock.Bank.Mocks.SelectMany(mock => PlayedMock.Bank.Scripts.GetScript(mock).Numbers);

        Assert.NotEmpty(numbers);
        Assert.All(numbers, number => Assert.All(
            ["12", "3 * 4", $"12 {number.Unit}"],
            typed => Assert.Equal(12, GivenEstimate.Read(number, typed).Value ?? 0, precision: 9)));
    }

    [Theory]
    [InlineData(69.444, "69.4")]
    [InlineData(4166.7, "4,170")]
    [InlineData(999_900, "1 million")]
    [InlineData(21.9e9, "21.9 billion")]
    [InlineData(3.5e18, "3.5e+18")]
    public void A_preview_has_three_digits_and_words_from_a_million_on(double value, string expected) =>
        Assert.Equal(expected, MeasureFormatter.FormatNumber(value));

    [Theory]
    [InlineData("22B * 500", "TB", "11 trillion TB")]
    [InlineData("22B * 500 bytes", "TB", "11 TB")]
    [InlineData("6M / day", "a second", "69.4 a second")]
    [InlineData("39 percent", "%", "39%")]
    public void A_preview_shows_the_unit_that_the_result_is_read_in(string typed, string unit, string expected) =>
        Assert.Equal(expected, MeasureFormatter.FormatQuantity(Calculate(typed, unit)!.Value, unit));

    private static double? Calculate(string typed, string unit) =>
        EstimateCalculator.Calculate(typed, unit, $"Total ({unit})");
}
