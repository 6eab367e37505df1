using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Breakers;
using Interview.Playback.Narrators.Elections;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Narrators.Rings;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

/// <summary>The story follows the settings, and the picture follows the run.</summary>
public sealed partial class NarratorTests
{
    public static TheoryData<string> Scenarios => [.. ScenarioCatalog.All.Select(scenario => scenario.Id)];

    /// <summary>A race has cards instead of a story. RaceNarratorTests compares those with the verdict.</summary>
    public static TheoryData<string> StagedScenarios =>
        [.. ScenarioCatalog.All.Where(scenario => !RaceNarrator.Narrates(scenario)).Select(scenario => scenario.Id)];

    [Theory]
    [MemberData(nameof(StagedScenarios))]
    [Trait("Category", "Slow")]
    public void Every_single_change_of_a_setting_has_a_story_that_agrees_with_its_verdict(string id)
    {
        var (scenario, story) = (ScenarioCatalog.Find(id)!, Story(id));
        var endings = new HashSet<(string Words, bool IsKept)>();
        foreach (
            var settings in SingleChanges(scenario, Settings.Read(scenario, story.Situations[0].Settings).Settings))
        {
            var run = scenario.Run(settings, seed: 2); // with another seed than the stories', the narrator tells all
            var staged = StagedRun.Build(scenario, story, settings, run);

            var invariant = staged.Picture switch
            {
                PoolScene => "threads-last",
                RaftScene => "cluster-safe",
                StepScene when id == "raft-election" => "voting-safe",
                _ => story.Invariant,
            };
            var isKept = run.Verdicts.Where(verdict => (invariant ?? verdict.Invariant.Name) == verdict.Invariant.Name)
                .All(verdict => verdict.Holds);
            Repository.AssertNone(Faults(staged, isKept).Select(fault => $"{settings.Query}: {fault}"));
            var deciding = staged.Situation.Moments[staged.Situation.Deciding];
            endings.Add((Figures().Replace($"{deciding.Happens} {deciding.Why}", "#"), isKept));
        }

        Assert.Empty(
            endings.CountBy(ending => ending.Words).Where(words => words.Value > 1).Select(words => words.Key));
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_story_moves_forward_in_its_picture(string id)
    {
        foreach (var situation in Story(id).Situations)
        {
            var staged = Staged($"{id}?{situation.Settings}");
            var times =
                JsonNode.Parse(staged.Scene)!["moments"]!.AsArray().Select(node => (double)node!["at"]!).ToArray();

            Assert.Equal(times.Order(), times);
            Assert.Equal(StageScene.Round(staged.Picture.End), times[^1]);
        }
    }

    // 2 + 1 is not more than 3. Each of 60 requests is sent twice. 1,000 a second for 0.5 s. 2,000 a second for 0.2 s.
    [Theory]
    [
        InlineData(
            "quorum?w=2&r=1", "The write is on 2 replicas, and the read asks 1. That's 3, and only a sum above N = 3"),
    ]
    [InlineData("retry-storm?load=60", "that's 120 calls, and it can handle 100")]
    [InlineData("failover-loss?lag=0.5", "500 saved writes are gone.")]
    [InlineData("stampede?rate=2000", "the database was running 400 queries")]
    public void The_last_words_have_the_numbers_of_the_settings(string address, string words)
    {
        var last = Staged(address).Situation.Moments[^1];

        Assert.Contains(words, $"{last.Happens} {last.Why}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_load_of_a_retry_storm_stays_above_the_capacity_after_the_dip()
    {
        var phases = ((RequestsScene)Staged("retry-storm").Picture).Phases;

        Assert.Equal([10, 11, 20, 21, 60], phases.Select(phase => phase.To));
        Assert.Equal([100, 20, 20, 100, 100], phases.Select(phase => phase.Server.Capacity));
        Assert.Equal([80, 80, 160, 160, 160], phases.Select(phase => phase.Server.End));
    }

    [Fact]
    public void Four_of_five_keys_move_when_a_fifth_server_joins_hash_mod_n()
    {
        var ring = (RingScene)Staged("ring").Picture;

        Assert.Equal(0.2, ring.Servers.Sum(server => server.Kept), tolerance: 0.01);
        Assert.All(ring.Servers, server => Assert.Equal(0.2, server.After, tolerance: 0.01));
    }

    // 10 a second for 2 seconds. The settings don't say how many writes came before those.
    [Fact]
    public void A_failover_counts_only_the_writes_during_the_lag()
    {
        var lanes = (LanesScene)Staged("failover-loss?rate=10&lag=2").Picture;

        var labels = lanes.Bars.Select(bar => bar.Text).Concat(lanes.Marks.Select(mark => mark.Name));
        var numbers = Figures().Matches(string.Join(' ', labels)).Select(match => match.Value);
        Assert.Equal(["20"], numbers.Distinct(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("async", "R1")]
    [InlineData("semi-sync", "R2")]
    public void A_failover_shows_the_lag_on_a_copy_that_the_leader_does_not_wait_for(string mode, string replica)
    {
        var lanes = (LanesScene)Staged($"failover-loss?lag=2&mode={mode}").Picture;

        var copy = Assert.Single(lanes.Arrows, arrow => arrow.Text.Length > 0);
        Assert.StartsWith("2 seconds of lag", copy.Text, StringComparison.Ordinal);
        Assert.Equal(replica, lanes.Lanes[copy.To]);
        Assert.Empty(lanes.Ticks);
    }

    [Theory]
    [InlineData("shards=20", "average 5%")]
    [InlineData("shards=50&remedy=more-shards", "average 0.2%")]
    public void A_hot_key_is_drawn_against_the_average_load(string settings, string label)
    {
        var bars = (BarsScene)Staged($"hot-key?{settings}").Picture;

        Assert.Equal(label, bars.AverageText);
    }

    // Of N + 1 hashes in a row, one has the same remainder mod N and mod N + 1, on average.
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(6)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(10)]
    public void The_share_of_dots_that_stay_in_their_buckets_is_right_to_within_one_dot(int servers)
    {
        var keys = ((RingScene)Staged($"ring?scheme=mod&change=add&n={servers}").Picture).Keys;

        Assert.Equal(keys.Count / (servers + 1.0), keys.Count(key => key.Before == key.After), tolerance: 1);
    }

    private static IEnumerable<string> Faults(StagedRun staged, bool isKept)
    {
        var (told, picture) = (staged.Situation, AtItsEnd(staged.Picture).ToJson().ToJsonString());
        var nodes = told.Stage.SelectMany(row => row.Nodes).Select(node => node.Name).ToArray();
        var actions = told.Moments.SelectMany(moment => moment.Actions).ToArray();
        var checks = new (string Fault, bool IsThere)[]
        {
            ("the verdict is another one", told.IsKept != isKept),
            ("it's not decided once", told.Moments.Count(moment => moment.IsKept is not null) != 1),
            ("it's decided before anything happens", told.Deciding == 0),
            ("a kept promise is drawn as wrong", isKept && DrawnWrong().IsMatch(picture)),
            ("nothing shows what's wrong", !isKept && staged.Picture is StepScene && !actions.Any(IsWrong)),
            ("an action names no node", actions.SelectMany(NodesOf).Except(nodes).Any()),
            ("a node shows nothing", staged.Picture is StepScene && !actions.OfType<NodeShows>().Any()),
        };
        return checks.Where(check => check.IsThere).Select(check => check.Fault).Concat(
            from moment in told.Moments
            from words in new[] { moment.Happens, moment.Why }
            where !Sentence().IsMatch(words) || Broken().IsMatch(words)
            select $"“{words}” is no sentence");
    }

    /// <summary>Keeps only the final phase, because a temporary outage or overload isn't a violation.</summary>
    private static StageScene AtItsEnd(StageScene picture) =>
        picture is RequestsScene requests ? requests with { Phases = [requests.Phases[^1]] } : picture;

    private static bool IsWrong(StageAction action) =>
        action is NodeShows { IsWrong: true } or NodePoints { IsWrong: true };

    private static IEnumerable<string> NodesOf(StageAction action) => action switch
    {
        MessageTravels message => message.From.Concat(message.To),
        NodeShows shown => [shown.Node],
        NodeRuns runs => [runs.Node],
        NodeBecomes role => [role.Node],
        NodePoints arrow => [arrow.Node, arrow.Target],
        NodesOutlined outline => outline.Members,
        NetworkSplits split => split.Groups.SelectMany(group => group),
    };

    /// <summary>Every value of a choice or of a short range; of other numbers, the ends, half, and double.</summary>
    private static IEnumerable<Settings> SingleChanges(IScenario scenario, Settings settings) => (
        from parameter in scenario.Parameters
        from value in parameter switch
        {
            OneOf choice => choice.Values.AsEnumerable(),
            WholeNumber whole when whole.Max - whole.Min <= 10 =>
                Enumerable.Range(whole.Min, whole.Max - whole.Min + 1).Select(value => Text(value)),
            WholeNumber whole =>
                Around(whole.Min, whole.Max, settings.Whole(whole.Name)).Select(value => Text(decimal.Floor(value))),
            DecimalNumber number => Around(number.Min, number.Max, settings.Number(number.Name)).Select(Text),
            Switch => [Switch.On, Switch.Off],
        }
        select settings.With(parameter.Name, value).Settings).Distinct();

    private static decimal[] Around(decimal min, decimal max, decimal value) => [min, max, value / 2, value * 2];

    private static string Text(decimal number) => number.ToString(CultureInfo.InvariantCulture);

    private static ScenarioStory Story(string id) =>
        ShippedContent.Bank.Stories.Single(story => story.Slug == id);

    private static StagedRun Staged(string address)
    {
        var parts = address.Split('?');
        var scenario = ScenarioCatalog.Find(parts[0])!;
        var settings = Settings.Read(scenario, parts.ElementAtOrDefault(1) ?? "").Settings;
        return StagedRun.Build(scenario, Story(scenario.Id), settings, scenario.Run(settings, SituationRunCache.Seed));
    }

    [GeneratedRegex(@"\d[\d,.]*\d|\d", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Figures();

    [GeneratedRegex(@"^[^\s].{5,}[.?]""?$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Sentence();

    [
        GeneratedRegex(
            @"NaN|∞|[{}]|  |\d\.\d{11}|(?<![\d.,])1 (?:replicas|servers|seconds|requests)\b",
            RegexOptions.None,
            Timeout.Infinite),
    ]
    private static partial Regex Broken();

    [GeneratedRegex(@"""isWrong"":true|""look"":""wrong""|""lost"":", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex DrawnWrong();
}
