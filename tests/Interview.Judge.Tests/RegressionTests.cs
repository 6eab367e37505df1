namespace Interview.Judge.Tests;

/// <summary>Judges the programs in the Regressions folder, each titled with its exercise.</summary>
[Trait("Category", "Slow")]
public sealed class RegressionTests
{
    private static readonly Dictionary<string, string> Programs =
        Bank.ListingsInFolder("Regressions").ToDictionary(StringComparer.Ordinal);

    public static TheoryData<string> Titles => [.. Programs.Keys];

    [Fact]
    public void A_race_that_shows_only_at_the_end_of_a_long_run_is_found()
    {
        const string Code = """
            count = 0
            def work(_):
                global count
                for _ in range(100):
                    count += 1
            def done(): return count == 200
            """;

        Judging.Expect(Verdict.Broken, Judging.Judge(Code, Judging.TwoThreads));
    }

    // Python 3.12's grammar: type_param_seq is one or more parameters, with an optional trailing comma.
    [Theory]
    [InlineData("[T]", Verdict.Holds)]
    [InlineData("[T,]", Verdict.Holds)]
    [InlineData("[K: int, V,]", Verdict.Holds)]
    [InlineData("[]", Verdict.Refused)]
    [InlineData("[T,,]", Verdict.Refused)]
    [InlineData("[T][U]", Verdict.Refused)]
    public void Type_parameters_follow_the_grammar_of_Python(string parameters, Verdict expected)
    {
        var code = $"def first{parameters}(items): return items[0]\n" + Judging.Checking("assert first([1]) == 1");

        Judging.Expect(expected, Judging.Judge(code));
    }

    [Theory]
    [MemberData(nameof(Titles))]
    public void A_program_gets_the_verdict_in_its_first_line(string title)
    {
        var code = Programs[title];
        var expected = code.Split('\n')[0]["# verdict: ".Length..].Split(" or ");

        var judgment = Bank.Exercises[title.Split('/')[0]].Judge(code, TestContext.Current.CancellationToken);

        Assert.True(expected.Contains(judgment.Verdict.Word()), $"{judgment.Verdict}: {judgment.Message}");
    }
}
