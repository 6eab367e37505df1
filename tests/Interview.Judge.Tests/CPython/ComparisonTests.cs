using System.Text.Json;

namespace Interview.Judge.Tests.CPython;

/// <summary>Runs programs in both the judge and CPython, and compares their logs.</summary>
[Trait("Category", "External")]
public sealed class ComparisonTests
{
    private const string Runner = """
        import json, sys, warnings
        warnings.simplefilter("ignore")
        def run(program):
            names = {"out": [], "__name__": "__main__"}
            exec(program, names)
            return names["out"]
        json.dump([run(program) for program in json.load(sys.stdin)], sys.stdout)
        """;

    private const string Log = "def log(*values): out.append(repr(values))\n";

    [Fact]
    public Task Generated_programs_log_the_same()
    {
        var random = new Random(int.Parse(Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1", null));
        return CompareAsync([.. Enumerable.Range(0, 150).Select(_ => new ProgramGenerator(random).Program())]);
    }

    [Fact]
    public Task So_do_classes_generators_and_the_library() =>
        CompareAsync([.. Bank.Listings("CPython/Programs.md").Select(each => each.Code)]);

    private static async Task CompareAsync(string[] programs)
    {
        var expected = await Python.RunAsync<string[][]>(Runner, programs.Select(program => Log + program));
        foreach (var (program, lines) in programs.Zip(expected))
        {
            Assert.NotEmpty(lines);
            var check = $$"""
                def check():
                    expected = {{JsonSerializer.Serialize(lines)}}
                    for at, line in enumerate(out):
                        assert line == expected[at], f"Entry {at} is {line}, and in CPython {expected[at]}."
                    assert len(out) == len(expected)
                """;

            var judgment = Judging.Judge("out = []\n" + Log + program, check);

            Assert.True(judgment.Verdict == Verdict.Holds, $"{judgment.Message}\n\n\n{program}");
        }
    }
}
