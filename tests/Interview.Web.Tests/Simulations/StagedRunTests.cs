using System.Text.Json;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class StagedRunTests(App app)
{
    private static readonly IScenario Quorum = ScenarioCatalog.Find("quorum")!;

    private IEnumerable<ScenarioStory> Stories => app.Services.GetRequiredService<QuestionBank>().Stories;

    [Fact]
    public void Settings_with_a_story_are_told_by_it()
    {
        var staged = Stage("w=2&r=2", Story("quorum"));

        Assert.Equal("Write 2, read 2", staged.Situation.Name);
    }

    [Fact]
    public void A_scenario_without_a_story_has_a_stage_too() =>
        Assert.Equal("Every read that follows an acknowledged write sees it", Stage("", story: null).Promise);

    [Fact]
    public void The_scene_says_all_that_the_browser_plays()
    {
        using var scene = JsonDocument.Parse(Stage("w=1&r=1", Story("quorum")).Scene);

        var (root, moments) = (scene.RootElement, scene.RootElement.GetProperty("moments"));
        Assert.False(moments[3].GetProperty("isKept").GetBoolean());
        Assert.False(moments[0].TryGetProperty("isKept", out _));
        Assert.Equal("quorum", root.GetProperty("picture").GetProperty("kind").GetString());
    }

    [Fact]
    public void Other_words_reach_the_picture_and_leave_its_kind_alone()
    {
        var scene = Stage("w=1&r=1", Story("quorum"))
            .WithRewrittenText(text => text.Replace("S3", "db-3", StringComparison.Ordinal).Replace('q', 'k')).Scene;

        Assert.DoesNotContain("S3", scene, StringComparison.Ordinal);
        Assert.Contains("\"db-3\"", scene, StringComparison.Ordinal);
        Assert.Contains("\"kind\":\"quorum\"", scene, StringComparison.Ordinal);
    }

    [Fact]
    public void No_story_calls_a_node_healthy_while_it_is_down()
    {
        var wrong =
            from story in Stories
            from situation in story.Situations
            from count in Enumerable.Range(1, situation.Moments.Length)
            let past = situation.Moments.Take(count).SelectMany(moment => moment.Actions).ToArray()
            from node in situation.Stage.SelectMany(row => row.Nodes)
            where past.OfType<NodeRuns>().LastOrDefault(runs => runs.Node == node.Name) is { IsUp: false }
            let role = past.OfType<NodeBecomes>().LastOrDefault(becomes => becomes.Node == node.Name)?.Role ?? node.Role
            where role == "healthy"
            select $"{story.Slug}, {situation.Name}: {node.Name}";

        Assert.Empty(wrong);
    }

    [Fact]
    public void A_story_that_names_no_invariant_keeps_its_promise_exactly_when_all_of_them_hold()
    {
        var wrong =
            from story in Stories
            where story.Invariant is null
            let scenario = ScenarioCatalog.Find(story.Slug)!
            from situation in story.Situations
            let run = scenario.Run(Settings.Read(scenario, situation.Settings).Settings, 1)
            where !situation.Moments.IsEmpty && situation.IsKept != run.Verdicts.All(verdict => verdict.Holds)
            select $"{story.Slug}, {situation.Name}";

        Assert.Empty(wrong);
    }

    [Fact]
    public void The_promise_of_the_ring_names_what_a_single_point_breaks() =>
        Assert.Contains("the load stays even", Story("ring")!.Promise, StringComparison.Ordinal);

    private ScenarioStory? Story(string slug) => Stories.Single(story => story.Slug == slug);

    private static StagedRun Stage(string query, ScenarioStory? story)
    {
        var settings = Settings.Read(Quorum, query).Settings;
        return StagedRun.Build(Quorum, story, settings, Quorum.Run(settings, 1));
    }
}
