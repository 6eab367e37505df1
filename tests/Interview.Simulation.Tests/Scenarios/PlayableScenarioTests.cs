using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Every playable scenario's model must agree with its verdicts.</summary>
public sealed class PlayableScenarioTests
{
    private const int MaxSteps = 200;
    private const int MaxStates = 200_000;
    private const int FewStates = 3_000;

    public static TheoryData<string> Ids => [.. Playable.Select(scenario => scenario.Id)];

    private static IEnumerable<IPlayableScenario> Playable => ScenarioCatalog.All.OfType<IPlayableScenario>();

    [Theory, MemberData(nameof(Ids))]
    public void What_a_model_is_judged_by_are_invariants_of_the_scenario(string id)
    {
        var scenario = Find(id);
        var named = scenario.Model(Read(scenario, string.Empty)).Properties.Select(property => property.Name).ToArray();

        Assert.NotEmpty(named);
        Assert.Subset(scenario.Invariants.Select(invariant => invariant.Name).ToHashSet(), named.ToHashSet());
    }

    [Theory, MemberData(nameof(Ids))]
    [Trait("Category", "Slow")]
    public void A_search_finds_a_violation_exactly_where_the_verdict_says_that_the_promise_breaks(string id)
    {
        var scenario = Find(id);
        foreach (var settings in ListFeaturedSettings(scenario))
        {
            var model = scenario.Model(settings);
            var run = scenario.Run(settings, 1);
            foreach (var name in model.Properties.Select(property => property.Name))
            {
                var found = model.Search(name, new ExploreOptions { MaxStates = MaxStates }, CancellationToken.None);
                var expected = IsSafe(run, settings, name) ? Outcome.Holds : Outcome.Violated;
                Assert.True(
                    expected == found.Outcome,
                    $"{settings.Query}: {name} is {found.Outcome} after {found.States} states, not {expected}.");
            }
        }
    }

    [Theory, MemberData(nameof(Ids))]
    [Trait("Category", "Slow")]
    public void A_search_and_the_verdict_agree_at_settings_from_all_ranges(string id)
    {
        var scenario = Find(id);
        foreach (var settings in TriedSettings.Of(scenario))
        {
            var (model, run) = (scenario.Model(settings), scenario.Run(settings, 1));
            foreach (var name in model.Properties.Select(property => property.Name))
            {
                var found = model.Search(name, new ExploreOptions { MaxStates = FewStates }, CancellationToken.None);
                Assert.True(
                    found.Outcome == Outcome.Unknown || IsSafe(run, settings, name) == (found.Outcome == Outcome.Holds),
                    $"{settings.Query}: {name} is {found.Outcome} after {found.States} states.");
            }
        }
    }

    [Theory, MemberData(nameof(Ids))]
    [Trait("Category", "Sampled")]
    public void A_run_ends_and_every_step_has_a_name_a_sentence_and_an_event(string id)
    {
        var scenario = Find(id);
        var model = scenario.Model(Read(scenario, string.Empty));
        for (var seed = 1UL; seed <= (ulong)Sweep.Count(10); seed++)
        {
            var random = new Xoshiro256(seed);
            var playback = model.Start();
            while (playback.Options is { Length: > 0 } options)
            {
                Assert.All(options, option => Assert.NotNull(option.Event));
                Assert.Equal(options.Select(option => option.Name).Distinct(), options.Select(option => option.Name));
                Assert.All(playback.Disabled, action => Assert.EndsWith(".", action.Reason, StringComparison.Ordinal));
                Assert.All(options, option => Assert.False(option.Name.EndsWith('.')));
                playback.Choose(options[random.Below(options.Length)].Choice);
                Assert.InRange(playback.Step, 1, MaxSteps);
            }

            Assert.All(playback.Trace.Events, other => Assert.EndsWith(".", other.Text, StringComparison.Ordinal));
        }
    }

    [Theory, MemberData(nameof(Ids))]
    public void A_counterexample_that_is_replayed_breaks_the_promise(string id)
    {
        var scenario = Find(id);
        var model = scenario.Model(Read(scenario, string.Empty));
        foreach (var property in model.Properties)
        {
            var found = model.Search(property.Name, new ExploreOptions(), CancellationToken.None);
            if (found.Choices is { } choices && found.Outcome == Outcome.Violated)
            {
                var playback = model.Replay(choices);

                Assert.Equal(
                    PropertyStanding.Broken,
                    playback.Properties.Single(status => status.Property == property).Standing);
            }
        }
    }

    /// <summary>
    /// Three searches have a fault that the run lacks: a crash that needs a stand-in, a late write, or a database that
    /// votes yes before another says no.
    /// </summary>
    private static bool IsSafe(ScenarioRun run, Settings settings, string invariant) => run.Id.Scenario switch
    {
        "quorum" when settings.IsOn("sloppy") => false,
        "lease-and-fence" when settings.IsOn("crash") => true,
        "lease-and-fence" when !settings.IsOn("fencing") => false,
        "lease-and-fence" when invariant == "no-lost-write" && !settings.IsOn("announce") =>
            run.Verdict(invariant).Holds && !CanWriteBeforeB(run, settings),
        "two-phase-commit" when settings.Whole("no") > 0 => (invariant, settings.Text("on-timeout")) switch
        {
            ("nobody-waits", "wait") => settings.IsOn("replicated") || LearnsOfTheNo(settings),
            ("atomic", "commit") => LearnsOfTheNo(settings),
            _ => run.Verdict(invariant).Holds,
        },
        _ => run.Verdict(invariant).Holds,
    };

    private static bool LearnsOfTheNo(Settings settings) =>
        settings.IsOn("peers") || settings.Text("crash") is "p0" or "p5" or "none";

    private static bool CanWriteBeforeB(ScenarioRun run, Settings settings) =>
        settings.Whole("pause-start") < double.Parse(run.Find("lease-ends")!.Value.Text, CultureInfo.InvariantCulture);

    /// <summary>The default settings, and those before and after each fix.</summary>
    private static IEnumerable<Settings> ListFeaturedSettings(IPlayableScenario scenario)
    {
        yield return Read(scenario, string.Empty);
        foreach (var fix in scenario.Fixes.Where(fix => fix.Change.Length > 0))
        {
            yield return Read(scenario, fix.Broken);
            yield return Read(scenario, $"{fix.Change}&{fix.Broken}");
        }
    }

    private static IPlayableScenario Find(string id) => Playable.Single(scenario => scenario.Id == id);

    /// <summary>Parses settings. If a name is repeated, the first value wins.</summary>
    private static Settings Read(IScenario scenario, string query) => Settings.Read(scenario, query).Settings;
}
