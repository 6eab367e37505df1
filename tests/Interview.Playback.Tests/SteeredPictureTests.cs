using Interview.Architecture.Tests;
using Interview.Playback.Drawing;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class SteeredPictureTests
{
    private readonly SituationRunCache _runs = new();

    public static TheoryData<string> Scenarios =>
        [.. ScenarioCatalog.All.OfType<IPlayableScenario>().Select(scenario => scenario.Id)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Category", "Sampled")]
    public void A_steered_run_keeps_the_kind_of_picture_and_shows_every_node_that_acts(string id)
    {
        var queries =
            from preset in GetStory(id).Situations
            where !preset.Settings.Contains("view=cluster", StringComparison.Ordinal) // Its faults are taps.
            from seed in Enumerable.Range(1, Sweep.Count(5))
            select $"?random={seed}&{preset.Settings}";

        Assert.All(queries, query =>
        {
            var view = CreateView(id, query);
            var result = StagedRun.Build(view.Scenario, view.Story, view.State.Settings, view.Run).Picture;
            var picture = view.Staged.Picture;

            Assert.NotNull(view.Steered);

            // A link to a race's run falls back to the stage if its steps aren't the widget's cards. And only lanes
            // can show the messages of a commit or a saga in any order.
            var kind = result.Kind is "commit" or "saga" ? "lanes" : result.Kind;
            Assert.Equal(view is { IsRace: true, IsPlayback: true } ? "cluster" : kind, picture.Kind);
            Assert.All(view.Staged.Situation.Moments, moment => Assert.DoesNotMatch("^$|->", moment.Happens));
            if (ListNodes(picture) is { } nodes)
            {
                Assert.Empty(view.Trace.Events.Select(action => view.Trace.Lanes[action.Lane].Id).Except(nodes));
            }
        });
    }

    [Fact]
    public void The_lanes_keep_their_order() => Assert.Equal(
        ["Reader", "Cache", "Database", "Writer"], ListNodes(CreateView("cache-race", "?random=1").Staged.Picture));

    [Fact]
    public void A_run_that_ends_in_a_failure_only_claims_that_the_invariant_held()
    {
        var last = CreateView("cache-race", "?random=1").Staged.Situation.Moments[^1];

        Assert.Equal("The price from the reader is lost.", last.Happens);
        Assert.Equal("The invariant held in this run.", last.Why);
    }

    [Theory, InlineData("", "AB"), InlineData("&a=1&b=2", "ABC")]
    public void Steering_a_partition_keeps_the_names_of_the_clients_and_the_key(string settings, string clients)
    {
        var scenes = string.Concat(
            Enumerable.Range(1, 5).Select(seed => CreateView("partition", $"?random={seed}{settings}").Staged.Scene));

        Assert.DoesNotMatch(@"[Cc]lient \d|\bk1\b|key 1", scenes);
        Assert.All(clients, client => Assert.Contains($"Client {client} writes x", scenes, StringComparison.Ordinal));
    }

    private static IEnumerable<string>? ListNodes(StageScene picture) => picture switch
    {
        LanesScene lanes => lanes.Lanes,
        RequestsScene requests => [requests.Clients, requests.Gate.Name!, requests.Server],
        StepScene steps => steps.Rows.SelectMany(row => row.Nodes).Select(node => node.Name),
        _ => null,
    };

    private static ScenarioStory GetStory(string id) => ShippedContent.Bank.Stories.Single(story => story.Slug == id);

    private ScenarioView CreateView(string id, string query) =>
        ScenarioView.Parse(ScenarioCatalog.Find(id)!, GetStory(id), query, _runs);
}
