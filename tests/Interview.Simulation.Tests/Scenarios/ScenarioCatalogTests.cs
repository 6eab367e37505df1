using System.Text.RegularExpressions;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Rules that every scenario must follow.</summary>
public sealed partial class ScenarioCatalogTests
{
    public static TheoryData<string> Ids => [.. ScenarioCatalog.All.Select(scenario => scenario.Id)];

    [Fact]
    public void Scenarios_are_found_without_being_registered_and_stand_in_order()
    {
        var ids = ScenarioCatalog.All.Select(scenario => scenario.Id).ToArray();

        Assert.Contains("quorum", ids);
        Assert.Equal(ids.Order(StringComparer.Ordinal), ids);
        Assert.Equal(ids.Distinct(), ids);
        Assert.Null(ScenarioCatalog.Find("no-such-scenario"));
        Assert.Null(ScenarioCatalog.Find("QUORUM"));
    }

    [Theory, MemberData(nameof(Ids))]
    public void Names_are_slugs_and_none_is_used_twice(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        string[][] lists =
        [
            [scenario.Id],
            [.. scenario.Parameters.Select(parameter => parameter.Name)],
            [.. scenario.Facts.Select(fact => fact.Name)],
            [.. scenario.Invariants.Select(invariant => invariant.Name)],
        ];

        Assert.All(lists.SelectMany(names => names), name => Assert.Matches(Slug(), name));
        Assert.All(lists, names => Assert.Equal(names.Distinct(), names));
    }

    [Theory, MemberData(nameof(Ids))]
    public void Ranges_hold_their_defaults_and_bounds_name_an_earlier_number(string id)
    {
        var parameters = ScenarioCatalog.Find(id)!.Parameters;

        Assert.All(parameters.OfType<WholeNumber>(), number =>
        {
            Assert.InRange(number.Default, number.Min, number.Max);
            if (number.AtMost is { } bound)
            {
                var earlier = parameters.TakeWhile(parameter => parameter != number).OfType<WholeNumber>();
                var named = Assert.Single(earlier, number => number.Name.Equals(bound, StringComparison.Ordinal));
                Assert.True(named.Min >= number.Min);
            }
        });
        Assert.All(parameters.OfType<OneOf>(), of => Assert.Equal(of.Values.Distinct(), of.Values));
    }

    [Theory, MemberData(nameof(Ids))]
    public void The_default_run_gives_every_fact_and_verdict_in_order(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var settings = Settings.Read(scenario, []).Settings;

        var run = scenario.Run(settings, 1);

        Assert.Equal(scenario.Facts, run.Facts.Select(fact => fact.Definition));
        Assert.Equal(scenario.Invariants, run.Verdicts.Select(verdict => verdict.Invariant));
        Assert.Equal((id, scenario.Version, settings.Query, 1UL),
            (run.Id.Scenario, run.Id.Version, run.Id.Parameters, run.Id.Seed));
    }

    [Theory, MemberData(nameof(Ids))]
    public void The_answer_of_a_prediction_is_a_fact_and_among_its_choices(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var run = scenario.Run(Settings.Read(scenario, []).Settings, 1);

        Assert.All(scenario.Predictions, prediction =>
        {
            var fact = run.Find(prediction.Fact);
            Assert.NotNull(fact);
            Assert.True(prediction.Choices.IsEmpty || prediction.Choices.Count(fact.Value.IsMatchedBy) == 1);
        });
    }

    [Theory, MemberData(nameof(Ids))]
    public void A_fix_that_can_be_set_makes_every_invariant_hold_where_one_broke(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;

        Assert.All(scenario.Fixes.Where(fix => fix.Change.Length > 0), fix =>
        {
            Assert.Contains(scenario.Run(Read(scenario, fix.Broken), 1).Verdicts, verdict => !verdict.Holds);
            var repaired = Read(scenario, $"{fix.Change}&{WithoutNamesOf(fix.Change, fix.Broken)}");
            Assert.All(
                scenario.Run(repaired, 1).Verdicts,
                verdict => Assert.True(verdict.Holds, $"{fix.Name}: {verdict.Reason}"));
        });
    }

    [Theory, MemberData(nameof(Ids))]
    public void A_link_repeats_the_run_that_it_was_made_from(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var run = scenario.Run(Settings.Read(scenario, []).Settings, 3);

        var again = ScenarioCatalog.Repeat(RunLink.Read(RunLink.Write(run.Id)));

        Assert.Equal(run.Id, again.Id);
        Assert.Equal(run.Digest, again.Digest);
    }

    [Theory]
    [InlineData("no-such", 1, "", "There is no scenario \"no-such\".")]
    [InlineData("quorum", 9, "", "The run uses version 9 of the rules for quorum, but the current version is 1.")]
    [InlineData(
        "quorum", 1, "n=8", "The settings aren't valid for quorum: n was 8; it can be at most 7, so 7 is used.")]
    [InlineData("ring", 1, "", "There are no steps to choose in ring.")]
    public void A_link_that_would_show_another_run_is_refused(
        string scenario, int version, string parameters, string message)
    {
        var refused = Assert.Throws<FormatException>(
            () => ScenarioCatalog.Repeat(new RunId(scenario, version, parameters, 1, [1, 2])));

        Assert.Equal(message, refused.Message);
    }

    [Fact]
    public void A_link_can_hold_another_run_than_the_one_shown()
    {
        // Two clients read and write in turn: nothing is lost.
        var run = ScenarioCatalog.Repeat(new RunId("lost-update", 2, "", 1, [0, 0, 0, 0]));

        Assert.DoesNotContain(run.Trace.Events, happened => happened.Kind == TraceEventKind.Violation);
        Assert.Throws<ArgumentOutOfRangeException>(
            () => ScenarioCatalog.Repeat(new RunId("lost-update", 2, "", 1, [0, 0, 0, 9])));
    }

    private static Settings Read(IScenario scenario, string query)
    {
        var reading = Settings.Read(scenario, query);
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }

    private static string WithoutNamesOf(string change, string query)
    {
        var changed = change.Split('&').Select(pair => pair.Split('=')[0]).ToArray();
        return string.Join('&', query.Split('&').Where(pair => !changed.Contains(pair.Split('=')[0])));
    }

    [GeneratedRegex("^[a-z0-9]+(-[a-z0-9]+)*$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Slug();
}
