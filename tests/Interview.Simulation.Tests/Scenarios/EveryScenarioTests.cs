using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Invariants of every scenario, with settings from across its ranges.</summary>
[Trait("Category", "Sampled")]
public sealed class EveryScenarioTests
{
    private static readonly Dictionary<string, (Settings Settings, ScenarioRun Run)[]> Known =
        [with(StringComparer.Ordinal)];

    public static TheoryData<string> Ids => [.. ScenarioCatalog.All.Select(scenario => scenario.Id)];

    [Theory, MemberData(nameof(Ids))]
    public void The_default_settings_break_a_promise_unless_the_scenario_shows_that_nothing_breaks(string id) =>
        Assert.Equal(id is "row-lock-readers", Ran.Scenario(id).Holds());

    [Theory, MemberData(nameof(Ids))]
    public void A_run_is_short_enough_to_read_and_shows_a_violation_exactly_when_a_promise_breaks(string id) =>
        Assert.All(Tried(id), tried => Ran.Check(tried.Run));

    [Theory, MemberData(nameof(Ids))]
    public void A_run_says_its_numbers_as_a_person_would(string id) =>
        Assert.Empty(Tried(id).SelectMany(tried => SaidNumbers.Faults(tried.Run)).Distinct());

    [Theory, MemberData(nameof(Ids))]
    public void Facts_are_the_same_for_every_seed_and_a_seed_gives_one_run(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        foreach (var (settings, run) in Tried(id).Take(4))
        {
            var other = scenario.Run(settings, 2);

            Assert.Equal(run.Facts.Select(fact => fact.Value), other.Facts.Select(fact => fact.Value));
            Assert.Equal(
                run.Verdicts.Select(verdict => verdict.Holds), other.Verdicts.Select(verdict => verdict.Holds));
            Assert.Equal(run.Digest, scenario.Run(settings, 1).Digest);
        }
    }

    [Theory, MemberData(nameof(Ids))]
    public void A_choice_is_offered_for_every_word_that_a_fact_can_be(string id)
    {
        var offered = ScenarioCatalog.Find(id)!.Predictions.Where(prediction => !prediction.Choices.IsEmpty);
        Assert.All(Tried(id), tried => Assert.All(offered, prediction =>
            Assert.Single(prediction.Choices, tried.Run.Value(prediction.Fact).IsMatchedBy)));
    }

    [Theory, MemberData(nameof(Ids))]
    public void A_fact_that_is_no_count_or_word_says_how_it_comes_about(string id) => Assert.All(Tried(id), tried =>
        Assert.Empty(tried.Run.Facts
            .Where(fact => fact is { Steps.IsEmpty: true, Value: FractionValue or DecimalValue })
            .Select(fact => fact.Definition.Name)));

    [Theory, MemberData(nameof(Ids))]
    public void A_sample_stands_beside_the_exact_chance(string id)
    {
        foreach (var (settings, run) in Tried(id))
        {
            foreach (var fact in run.Facts.Where(fact => fact.Sampled is not null))
            {
                var exact = fact.Value switch
                {
                    DecimalValue { Number: var number } => number,
                    FractionValue { Number: var number } => number.ToDouble(),
                    WholeValue { Number: var number } => number,
                    _ => throw new InvalidOperationException($"{fact.Definition.Name} is no number."),
                };
                var deviation = Math.Sqrt(exact * (1 - exact) / fact.Sampled!.Trials);
                Assert.True(
                    Math.Abs(exact - fact.Sampled.Share) <= (4 * deviation) + (2.0 / fact.Sampled.Trials),
                    $"{settings.Query}: {fact.Definition.Name} is {exact}, sampled {fact.Sampled.Share}");
            }
        }
    }

    [Theory, MemberData(nameof(Ids))]
    public void What_is_shown_is_what_the_choices_of_the_run_lead_to_and_at_most_a_judgement(string id)
    {
        if (ScenarioCatalog.Find(id) is IPlayableScenario playable)
        {
            foreach (var (settings, run) in Tried(id).Where(tried => tried.Run.Id.Choices.Length > 0))
            {
                var played = playable.Model(settings).Replay(run.Id.Choices);

                // A scenario may add its own verdict events.
                var (shown, texts) = (Unjudged(run.Trace), Unjudged(played.Trace));
                Assert.Equal(shown.Take(texts.Length), texts);
                Assert.InRange(shown.Length - texts.Length, 0, 1);
            }
        }
    }

    private static string[] Unjudged(Trace trace) =>
    [
        .. trace.Events
            .Where(happened => happened.Kind != TraceEventKind.Violation)
            .Select(happened => happened.Text),
    ];

    /// <summary>
    /// Returns a cached run for each setting. No lock is needed, because a class's tests run serially.
    /// </summary>
    private static (Settings Settings, ScenarioRun Run)[] Tried(string id)
    {
        if (!Known.TryGetValue(id, out var tried))
        {
            var scenario = ScenarioCatalog.Find(id)!;
            var sample = Sweep.Sample(TriedSettings.Of(scenario));
            tried = [.. sample.Select(settings => (settings, scenario.Run(settings, 1)))];
            Known.Add(id, tried);
        }

        return tried;
    }
}
