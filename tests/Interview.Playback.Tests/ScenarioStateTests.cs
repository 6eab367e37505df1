using FsCheck;
using FsCheck.Fluent;
using Interview.Playback.Runs;
using Interview.Questions.Checking;
using Interview.Simulation.Scenarios;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Playback.Tests;

public sealed class ScenarioStateTests
{
    private static readonly IScenario Quorum = ScenarioCatalog.Find("quorum")!;

    private static readonly Gen<string> Texts = Gen.Elements(
        "0", "1", "3", "7", "-1", "99", "on", "off", "both", "2/3", "66.7 %", "a&b=c", "#", "+ ?", "“ü”", "")
        .Or(ArbMap.Default.GeneratorFor<NonNull<string>>().Select(text => string.Concat(
            text.Get.Where(letter => !char.IsSurrogate(letter)))));

    private static readonly Gen<Func<ScenarioState, ScenarioState>> Steps = Gen.OneOf(
        Gen.Zip(Gen.Elements("n", "w", "r", "down", "sloppy"), Texts)
            .Select(set => (Func<ScenarioState, ScenarioState>)(state =>
                state with { Settings = state.Settings.With(set.Item1, set.Item2).Settings, Comparison = null })),
        Texts.Select(text => (Func<ScenarioState, ScenarioState>)(state => state with { Selection = text })),
        Gen.Zip(Gen.Elements("n", "w", "r", "down", "sloppy"), Texts)
            .Select(set => (Func<ScenarioState, ScenarioState>)(state => state.WithComparison(set.Item1, set.Item2))),
        Gen.Constant<Func<ScenarioState, ScenarioState>>(state => state with { HasRun = true, PredictedValue = "2/3" }),
        Gen.Constant<Func<ScenarioState, ScenarioState>>(state => state with { Seed = state.Seed + 1 }),
        Gen.Constant<Func<ScenarioState, ScenarioState>>(state => state with { IsAsked = true }),
        Gen.Constant<Func<ScenarioState, ScenarioState>>(state => state.WithoutRun()));

    [Fact]
    public void The_address_of_whatever_was_done_shows_the_same_again() =>
        Prop.ForAll(Steps.ListOf().ToArbitrary(), steps =>
        {
            var state = steps.Aggregate(Read(""), (now, step) => step(now));
            var again = Read(state.Address.Split('?', 2)[1]);
            return again.Notices.IsEmpty
                && again.Address == state.Address
                && again.Settings.Equals(state.Settings)
                && again.Seed == state.Seed
                && again.IsAsked == state.IsAsked
                && (!state.IsAsked || again.Prediction == state.Prediction)
                && again.Selection == state.Selection
                && again.PredictedValue == state.PredictedValue
                && again.HasRun == state.HasRun
                && again.Comparison == (state.HasRun ? state.Comparison : null);
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(500));

    [Fact]
    public void Any_address_can_be_read_and_leads_to_one_without_notices() =>
        Prop.ForAll(
            Gen.Zip(Gen.Elements("n", "w", "sloppy", "seed", "ask", "said", "run", "beside", "x"), Texts)
                .ListOf()
                .ToArbitrary(),
            pairs =>
            {
                var state = ScenarioState.Parse(
                    Quorum, pairs.Select(pair => KeyValuePair.Create(pair.Item1, pair.Item2)));
                return Read(state.Address.Split('?', 2)[1]).Notices.IsEmpty;
            }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(500));

    [Theory]
    [InlineData("seed=18446744073709551615", 18446744073709551615UL, 0)]
    [InlineData("seed=18446744073709551616", 1UL, 1)]
    [InlineData("seed=-1", 1UL, 1)]
    [InlineData("seed=", 1UL, 1)]
    [InlineData("", 1UL, 0)]
    public void A_seed_that_is_none_is_1_and_said(string query, ulong seed, int notices)
    {
        var state = Read(query);

        Assert.Equal(seed, state.Seed);
        Assert.Equal(notices, state.Notices.Length);
    }

    [Fact]
    public void A_question_that_is_not_asked_here_is_the_first_and_said()
    {
        var state = Read("ask=weather");

        Assert.Equal(Quorum.Predictions[0], state.Prediction);
        Assert.Contains("weather", Assert.Single(state.Notices), StringComparison.Ordinal);
    }

    // N = 3, W = R = 1: C(2, 1) of C(3, 1) read sets miss the write.
    [Theory]
    [InlineData("said=2%2F3", true)]
    [InlineData("said=66.7%25", true)]
    [InlineData("said=0.5", false)]
    [InlineData("said=weather", false)]
    [InlineData("run=yes", null)]
    [InlineData("", null)]
    [InlineData("said=&run=yes", null)]
    public void What_was_predicted_is_compared_with_the_run(string query, bool? wasRight)
    {
        var state = Read($"n=3&w=1&r=1&ask=miss&{query}");

        Assert.Equal(wasRight, state.IsPredictionCorrect(state.Run));
    }

    [Theory]
    [InlineData("w_2", "quorum?w=2")]
    [InlineData("sloppy_on", "quorum?sloppy=on")]
    public void Another_run_can_stand_beside_with_one_setting_changed(string beside, string link)
    {
        var state = Read($"n=3&w=1&r=1&run=yes&beside={beside}");

        Assert.Empty(state.Notices);
        Assert.Equal(ScenarioLink.Read(link).Settings.Query, state.ComparisonSettings!.Query);
        Assert.Contains($"beside={beside}", state.Address, StringComparison.Ordinal);
        Assert.Null(state.WithoutRun().Comparison);
        Assert.Null(state.WithComparison(null, "").Comparison);
    }

    [Theory]
    [InlineData("w_1")]
    [InlineData("w_4")]
    [InlineData("w_many")]
    [InlineData("x_1")]
    public void What_is_no_other_setting_that_goes_with_the_rest_is_refused_and_said(string beside)
    {
        var state = Read($"n=3&w=1&r=1&run=yes&beside={beside}");

        Assert.Null(state.Comparison);
        Assert.StartsWith("This run can't be compared", state.Notices[0], StringComparison.Ordinal);
    }

    [Fact]
    public void No_name_of_a_setting_holds_what_parts_it_from_its_value() =>
        Assert.DoesNotContain(
            ScenarioCatalog.All.SelectMany(scenario => scenario.Parameters), parameter => parameter.Name.Contains('_'));

    private static ScenarioState Read(string query) => ScenarioState.Parse(
        Quorum,
        QueryHelpers.ParseQuery(query).SelectMany(pair =>
            pair.Value.Select(value => KeyValuePair.Create(pair.Key, value ?? ""))));
}
