namespace Interview.Web.UnitTests.Hiring.Reports;

/// <summary>Simulated candidates take the senior template. The hiring reference has the slow test's output.</summary>
public sealed class QuestionFlagTests(ITestOutputHelper output)
{
    private static readonly List<SimulatedCohort.Draw> Draws = SimulatedCohort.ReadDraws("senior.md");

    [Theory, InlineData(30), InlineData(60), InlineData(160)]
    public void Fewer_than_one_sound_cohort_in_ten_gets_any_flag(int candidates) =>
        Assert.InRange(Enumerable.Range(0, 50).Count(seed => HasFalseAlarm(candidates, seed)), 0, 4);

    [Fact]
    public void Chance_rarely_looks_like_a_leak() => Assert.InRange(
        Enumerable.Range(0, 100).Count(seed => new SimulatedTest(Draws, 160, seed).SuspectsLeak()), 0, 4);

    [Fact]
    public void A_wrong_key_is_usually_found_at_60_candidates() =>
        Assert.InRange(Enumerable.Range(0, 50).Count(seed => FindsWrongKey(60, seed)), 35, 50);

    [Theory, InlineData(30, 0.3), InlineData(60, 0.8), InlineData(160, 0.9)]
    [Trait("Category", "Slow")]
    public void In_2000_cohorts_false_alarms_are_rare_and_wrong_keys_are_found(int candidates, double minFound)
    {
        var seeds = Enumerable.Range(1_000_000, 2000).ToList();

        var alarms = seeds.Average(seed => HasFalseAlarm(candidates, seed) ? 1.0 : 0);
        var found = seeds.Average(seed => FindsWrongKey(candidates, seed) ? 1.0 : 0);

        output.WriteLine(FormattableString.Invariant($"{candidates}: {alarms:P1} false alarms, {found:P1} found"));
        Assert.InRange(alarms, 0, 0.1);
        Assert.InRange(found, minFound, 1);
    }

    private static bool HasFalseAlarm(int candidates, int seed)
    {
        var test = new SimulatedTest(Draws, candidates, seed);
        return test.ListConcerns().Count > 0 || test.SuspectsLeak();
    }

    private static bool FindsWrongKey(int candidates, int seed)
    {
        var question = Draws[0].Pool[seed % Draws[0].Pool.Count];
        var concern = new SimulatedTest(Draws, candidates, seed, question).ListConcerns()
            .GetValueOrDefault(question.Id, "");
        return concern.Contains("Check the key", StringComparison.Ordinal);
    }
}
