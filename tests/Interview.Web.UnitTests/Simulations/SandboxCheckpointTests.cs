using System.Text.Json;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;
using Interview.Web.Simulations.Sandbox;

namespace Interview.Web.UnitTests.Simulations;

public sealed class SandboxCheckpointTests
{
    private const int IntervalMs = SandboxCheckpoints.IntervalMs;

    public static TheoryData<string> Systems { get; } = [.. SystemKind.All.Select(kind => kind.Id)];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Neither_a_new_fault_nor_going_back_replays_the_run()
    {
        using var checkpoints = new SandboxCheckpoints();
        var plan = SandboxPlan.Default;
        Assert.NotEqual(0, checkpoints.Resume(plan, 105_000, Cancel).Steps);

        var withCrash = plan with { Acts = [new(106_000, SandboxActionKind.Crash, 0)] };
        var crashed = checkpoints.Resume(withCrash, 106_000, Cancel);
        var earlier = checkpoints.Resume(plan, 45_000, Cancel);

        Assert.Equal((100_000, 0), (crashed.Now, crashed.Steps));
        Assert.Equal((40_000, 0), (earlier.Now, earlier.Steps));
    }

    [Theory, MemberData(nameof(Systems))]
    [Trait("Category", "Sampled")]
    public void A_resumed_segment_equals_a_full_replay(string system)
    {
        using var checkpoints = new SandboxCheckpoints();
        var kind = SystemKind.All.Single(candidate => candidate.Id == system);
        var random = new SandboxRandom(1);
        foreach (var rule in kind.Rules.SelectMany(rule => Enumerable.Repeat(rule.Id, Sweep.Count(6))))
        {
            // Move the faults to before, at, and after the first checkpoint.
            var settings = SandboxPlan.Default with { System = kind, Rule = rule };
            var plan = ViolationSearch.CreateRandomPlan(settings, random);
            var shift = IntervalMs - plan.Acts[0].AtMs + (1500 * random.NextInclusive(-3, 1));
            plan = plan with { Acts = [.. plan.Acts.Select(act => act with { AtMs = act.AtMs + shift })] };
            var expected = Play(new SandboxRun(plan));

            // The first fills the cache, and the third shows that the second didn't change it.
            for (var request = 0; request < 3; request++)
            {
                Assert.Equal(expected, Play(checkpoints.Resume(plan, IntervalMs, Cancel)));
            }
        }
    }

    private static string Play(SandboxRun run) => JsonSerializer.Serialize(run.Play(IntervalMs, IntervalMs + 8000));
}
