using System.Globalization;
using Interview.Judge.Running;
using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>Compares the search with one that has no reductions.</summary>
public sealed class ReductionTests
{
    private static readonly Limits Unreduced = Limits.Standard with { Reductions = Reductions.None };

    [Fact]
    [Trait("Category", "Slow")]
    public void Random_programs_get_the_same_verdicts_and_outcomes()
    {
        var seed = Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1";
        var random = new Random(int.Parse(seed, CultureInfo.InvariantCulture));
        var verdicts = new HashSet<Verdict>();
        for (var i = 0; i < 120; i++)
        {
            var program = ConcurrentProgramGenerator.Generate(random);
            var expected = Explore(program, Unreduced with { States = 20_000, Work = 30_000_000 });
            if (expected.Verdict != Verdict.Unknown)
            {
                Assert.True(expected == Explore(program, Limits.Standard), program);
                verdicts.Add(expected.Verdict);
            }
        }

        Assert.Equal([Verdict.Holds, Verdict.Broken, Verdict.Stuck, Verdict.TooStrict], verdicts.Order());
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Five_philosophers_and_eight_crawlers_hold()
    {
        var check = "";
        foreach (var (title, code) in Bank.Listings("ManyThreads.md"))
        {
            if (title.StartsWith("Check", StringComparison.Ordinal))
            {
                check = code;
            }
            else
            {
                Judging.Expect(Verdict.Holds, Judging.Judge(code, check));
            }
        }
    }

    [Theory]
    [InlineData("with lock:", "if True:", Verdict.Broken)]
    [InlineData("for _ in threads:", "for _ in range(7):", Verdict.Stuck)]
    public void A_bug_that_only_the_reduced_search_reaches_has_a_run(string right, string wrong, Verdict verdict)
    {
        var listings = Bank.Listings("ManyThreads.md").ToDictionary(StringComparer.Ordinal);
        var code = listings["eight crawlers, a queue and join"].Replace(right, wrong, StringComparison.Ordinal);

        var judgment = Judging.Judge(code, listings["Check: eight crawlers"], Limits.Standard with { States = 5000 });

        Judging.Expect(verdict, judgment);
        Assert.NotEmpty(judgment.Run);
        Assert.False(judgment.RunIsShortest);
    }

    [Theory]
    [InlineData(100, 1_000_000, "limit on states after 100 states")]
    [InlineData(500_000, 50_000, "limit on memory")]
    [InlineData(500_000, 10_000_000, "limit on work")]
    public void An_unknown_verdict_names_the_limit(int states, long bytes, string message)
    {
        var code = Judging.Checking("n = 0\nwhile True: n += 1");

        var judgment = Judging.Judge(code, limits: Judging.Tight with { States = states, Bytes = bytes });

        Assert.Contains(message, judgment.Message, StringComparison.Ordinal);
    }

    private static (Verdict Verdict, string Outcomes) Explore(string program, Limits limits)
    {
        var trial = new JudgeRun(program, exercise: null, limits, TestContext.Current.CancellationToken);
        var judgment = trial.Judge();
        Assert.Null(judgment.Fault);
        var outcomes = judgment.Verdict is Verdict.Holds or Verdict.TooStrict ? trial.Possibilities : [];
        return (judgment.Verdict, string.Join('\n', outcomes.Order(StringComparer.Ordinal)));
    }
}
