using System.Text;
using System.Text.Json;

namespace Interview.Cli.Tests;

public sealed class HistoryCommandTests : IDisposable
{
    private const string Stale = "A 0..100 write x 1\nB 10..30 read x -> 1\nC 40..60 read x -> 0\n";

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_contradiction_is_explained_and_ends_with_1()
    {
        var result = await Run(Stale);

        Assert.Equal(
            new CliResult(
                1,
                """
                history.txt: not linearizable.
                C read 0 after B had read 1, and nothing wrote 0 in between.
                These operations contradict each other:
                  B 10..30 read x -> 1
                  C 40..60 read x -> 0
                Values that they saw come from:
                  A 0..100 write x 1

                """,
                ""),
            result);
    }

    [Fact]
    public async Task Of_thousands_of_operations_three_are_printed()
    {
        static string GetOperation(int i) => i switch
        {
            2_002 => "read x -> 1971",
            > 1 when i % 4 == 1 => $"cas x {i - 1} {i} -> yes",
            _ => $"write x {i}",
        };

        var lines = Enumerable.Range(1, 3_000).Select(i => $"{i % 3} {10 * i}..{(10 * i) + 5} {GetOperation(i)}");

        var result = await Run(string.Join('\n', lines));

        Assert.Equal(
            """
            history.txt: not linearizable.
            Client 1 read 1971 after client 0 had replaced 2000 with 2001, and nothing wrote 1971 in between.
            These operations contradict each other:
              0 19710..19715 write x 1971
              0 20010..20015 cas x 2000 2001 -> yes
              1 20020..20025 read x -> 1971
            Values that they saw come from:
              2 20000..20005 write x 2000

            """,
            result.Output);
    }

    [Fact]
    public async Task A_contradiction_that_needs_many_operations_is_cut_short()
    {
        var adds = Enumerable.Range(1, 14).Select(i => $"A {10 * i}..{(10 * i) + 5} add x 1\n");

        var result = await Run($"{string.Concat(adds)}B 900..901 read x -> 13");

        // The line starts with an ellipsis, which some Windows code pages lack.
        Assert.EndsWith(" and 3 more, which --json lists.\n", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_log_of_Jepsen_that_is_linearizable_ends_with_0()
    {
        var result = await Run(
            "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n");

        Assert.Equal(new CliResult(0, "history.txt: linearizable. Operations: 1.\n", ""), result);
    }

    [Fact]
    public async Task A_file_that_cannot_be_read_ends_with_2_and_names_the_line()
    {
        var result = await Run("{\"client\": \"A\"");
        var missing = await Cli.Run(_folder.Path, "history", "none.txt");

        Assert.Equal(
            new CliResult(
                2,
                "",
                "history.txt: Line 1, column 15: expected a JSON object; the closing } is missing on this line.\n"),
            result);
        Assert.Equal((2, ""), (missing.ExitCode, missing.Output));
        Assert.Contains("none.txt", missing.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("iso-8859-1", "")]
    [InlineData("utf-16", " Remove any null characters.")]
    public async Task A_file_that_is_not_UTF_8_is_refused_for_that(string encoding, string moreAdvice)
    {
        _folder.Write("history.txt", Encoding.GetEncoding(encoding).GetBytes("A 0..1 write x café\n"));

        Assert.Equal(
            new CliResult(
                2,
                "",
                "history.txt: This file isn't UTF-8 text. "
                + $"Save it with the UTF-8 encoding (in Excel, as CSV UTF-8).{moreAdvice}\n"),
            await Cli.Run(_folder.Path, "history", "history.txt"));
    }

    [Fact]
    public async Task A_search_that_gives_up_ends_with_3()
    {
        var result = await Run("A 0..1 read x -> 0\nB 0..1 read x -> 0\nC 0..1 read x -> 0\n", "--states", "2");

        Assert.Equal(
            new CliResult(3, "history.txt: undecided after 2 states. Allow more with --states.\n", ""), result);
    }

    [Fact]
    public async Task The_verdict_is_written_as_json()
    {
        var result = await Run(Stale, "--json");

        Assert.Equal(1, result.ExitCode);
        var verdict = JsonElement.Parse(result.Output);
        Assert.Equal("no", verdict.GetProperty("linearizable").GetString());
        Assert.Equal(2, verdict.GetProperty("contradiction").GetArrayLength());
    }

    private Task<CliResult> Run(string history, params string[] options)
    {
        _folder.Write("history.txt", history);
        return Cli.Run(_folder.Path, ["history", "history.txt", .. options]);
    }
}
