using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Leases;
using Interview.Playback.Narrators.Quorums;
using Interview.Playback.Widgets;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class QuorumLeaseAndClocksTests
{
    [Theory]
    [InlineData(
        "quorum?n=5&w=2&r=2", "Breaks", "2 + 2 = 4, not greater than N = 5", "Tolerates 3 down; 1 lost disk; 30%")]
    [InlineData("quorum?n=5&w=4&r=3", "Holds", "4 + 3 = 7, greater than N = 5", "Tolerates 1 down; 3 lost disks; 0%")]
    [InlineData("quorum?w=3&down=1", "Unavailable", "2 up, fewer than W = 3", "Tolerates 0 down; 2 lost disks; n/a")]
    [InlineData(
        "quorum?r=3&down=1", "Unavailable", "2 up, fewer than R = 3", "Tolerates 0 down; Can lose a write; n/a")]
    [InlineData(
        "quorum?w=2&r=2&down=2&sloppy=on", "Breaks", "2 − 1 + 2 = 3 ≤ N = 3", "Tolerates 1 down; 1 lost disk; 33%")]
    [InlineData("lease-and-fence?ttl=18", "Lucky", "17 s, before expiry at 18 s", "1 s; 16 s or more; Up to 18 s")]
    [InlineData("lease-and-fence?pause=8&fencing=on", "Breaks", "the lease expires", "0 s; 8 to 10 s; Up to 10 s")]
    [InlineData("lease-and-fence?fencing=on&announce=on", "Holds", "after expiry at 10 s", "7 s; None; Up to 10 s")]
    [InlineData("logical-clocks?script=a1b2-c1-", "Breaks", "L(c) = 1 < L(b) = 2, yet no path", "1; 2; 1")]
    [InlineData("logical-clocks?script=a1-b2--ab&infer=vector", "Holds", "(1,0,0) ≤ V(b) = (1,1,0)", "1; 0; 0")]
    public void The_result_has_the_numbers_of_the_settings(string link, string outcome, string formula, string figures)
    {
        var (story, scenario, settings) = Parse(link);

        var frame = WidgetFrame.Create(new WidgetDefinition(scenario, story), settings, next => scenario.Run(next, 1));

        Assert.Equal(outcome, frame.Outcome.ToString());
        Assert.Contains(formula, string.Concat(frame.Formula.Select(span => span.Text)), StringComparison.Ordinal);
        Assert.Equal(figures, string.Join("; ", frame.Figures.Select(figure => figure.Value)));
    }

    [Theory]
    [InlineData("quorum?n=3&w=1&r=1&down=0", false)]
    [InlineData("quorum?n=3&w=1&r=1&down=1", true)]
    public void The_stale_read_chance_gets_its_own_label_while_a_replica_is_down(string link, bool hasOwnLabel)
    {
        var (story, scenario, settings) = Parse(link);

        var frame = WidgetFrame.Create(new WidgetDefinition(scenario, story), settings, next => scenario.Run(next, 1));

        Assert.Equal(hasOwnLabel, frame.Figures[^1].Label == "Stale reads now");
    }

    [Theory]
    [InlineData("quorum?down=1", "1", "1")]
    [InlineData("quorum?down=1", "3", "")]
    [InlineData("quorum?down=2", "1", "1.3")]
    [InlineData("quorum?down=1", "9.x.-1", "")]
    [InlineData("quorum?down=0", "1", "")]
    [InlineData("logical-clocks?", "f.g", "f.g")]
    [InlineData("logical-clocks?", "f.f", "f")]
    [InlineData("logical-clocks?", "z.<", "")]
    public void A_selection_is_adjusted_to_the_settings(string link, string selection, string expected) =>
        Assert.Equal(expected, CreateNarrator(link, selection).Summarize().Selection);

    [Fact]
    public void The_tapped_replica_misses_the_write_and_answers_the_read_once_it_is_back()
    {
        var narrator = CreateNarrator("quorum?n=4&w=2&r=2&down=1&sloppy=off", selection: "2");

        var replicas = ((QuorumScene)narrator.Draw(narrator.Narrate(""))).Replicas;

        Assert.Equal(["S1", "S3"], replicas.Where(node => node.WrittenAt is not null).Select(node => node.Name));
        Assert.Equal(["S2", "S4"], replicas.Where(node => node.ReadAt is not null).Select(node => node.Name));
        Assert.Equal("down=2&selected=1.2", replicas[0].Change);
        Assert.Equal("down=0&selected=", replicas[1].Change);
    }

    [Theory]
    [InlineData("quorum?n=3&w=2&r=2&down=1&holders-down=1", 0)]
    [InlineData("quorum?n=3&w=1&r=2&down=0&holders-down=1", 0)]
    [InlineData("quorum?n=5&w=3&r=3&down=0&holders-down=2", 0)]
    [InlineData("quorum?n=5&w=3&r=3&down=0&holders-down=2", 1)]
    public void A_tap_brings_back_a_replica_that_went_down_after_the_write(string link, int tapped)
    {
        var before = ListReplicas(link);

        // The first of two values wins.
        var after = ListReplicas(link.Replace("?", $"?{before[tapped].Change}&", StringComparison.Ordinal));

        Assert.True(IsDown(before[tapped]));
        Assert.Empty(after[tapped].Outages);
        Assert.DoesNotContain(before.Zip(after), pair => pair.First.Outages.Count == 0 && IsDown(pair.Second));

        static bool IsDown(QuorumScene.Replica replica) => replica.Outages.Count % 2 == 1;

        static IReadOnlyList<QuorumScene.Replica> ListReplicas(string link)
        {
            var key = FrameKey.Parse(ScenarioCatalog.Find("quorum")!, link.Split('?')[1]);
            var narrator = CreateNarrator($"quorum?{key.Settings.Query}", key.Selection);
            return ((QuorumScene)narrator.Draw(narrator.Narrate(""))).Replicas;
        }
    }

    [Fact]
    public void A_long_lease_is_drawn_until_the_next_holder_has_written()
    {
        var narrator = CreateNarrator("lease-and-fence?ttl=30", selection: "");

        var requests = ((LeaseScene)narrator.Draw(narrator.Narrate(""))).Requests;

        Assert.Equal(["write 17", "read 30", "write 32"], requests.Select(mark => $"{mark.Text} {mark.When.Second}"));
    }

    [Theory]
    [InlineData("g-before-f", "script=-f2-g1-gf", "", true)]
    [InlineData("g-before-f", "script=-f2-g1-gf&m1=off", "", false)]
    [InlineData("g-before-f", "script=a1-f2-", "", false)]
    [InlineData("g-before-f", "script=relay", "", false)]
    [InlineData("three-ticks", "", "f.g", true)]
    [InlineData("three-ticks", "", "g.e", false)]
    [InlineData("three-ticks", "", "a.f", false)]
    [InlineData("three-ticks", "", "g", false)]
    public void A_challenge_checks_a_pair_of_events(string id, string query, string selection, bool isSolved)
    {
        var (story, scenario, settings) = Parse($"logical-clocks?{query}");

        var hint = story.Challenges.Single(challenge => challenge.Id == id)
            .FindHint(settings, next => scenario.Run(next, 1), selection);

        Assert.Equal(isSolved, hint is null);
    }

    private static Narrator CreateNarrator(string link, string selection)
    {
        var (story, scenario, settings) = Parse(link);
        return Narrator.Create(story, settings, scenario.Run(settings, 1), selection);
    }

    private static (ScenarioStory Story, IScenario Scenario, Settings Settings) Parse(string link)
    {
        var parts = link.Split('?');
        var scenario = ScenarioCatalog.Find(parts[0])!;
        var story = ShippedContent.Bank.Stories.Single(candidate => candidate.Slug == scenario.Id);
        return (story, scenario, Settings.Read(scenario, parts[1]).Settings);
    }
}
