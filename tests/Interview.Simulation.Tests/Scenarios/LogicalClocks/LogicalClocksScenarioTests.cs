using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.LogicalClocks;

namespace Interview.Simulation.Tests.Scenarios.LogicalClocks;

public sealed class LogicalClocksScenarioTests
{
    [Fact]
    public void The_ring_has_7_concurrent_pairs_of_which_4_mislead()
    {
        var played = Play("");

        Assert.Equal("a1 b2 c7 d1 e3 f4 g1 h5 i6", played.Fact("lamport"));
        Assert.Equal(
            "a(1,0,0) b(2,0,0) c(3,3,3) d(0,1,0) e(2,2,0) f(2,3,0) g(0,0,1) h(2,3,2) i(2,3,3)",
            played.Fact("vectors"));
        Assert.Equal("a-d, a-g, b-d, b-g, d-g, e-g, f-g", played.Fact("concurrent-list"));
        Assert.Equal(("36", "29", "7", "4"), Counts(played));
    }

    /// <summary>Counted by following the arrows of each script.</summary>
    [Theory]
    [InlineData("fan-out", "a1 b2 c3 d1 e3 f4 g1 h4 i5", "17", "12")]
    [InlineData("relay", "a1 b2 c6 d1 e2 f3 g4 h5 i6", "8", "5")]
    [InlineData("crossing", "a1 b2 c3 d1 e2 f3 g1 h4 i5", "15", "10")]
    public void Every_script_has_its_own_concurrent_pairs(
        string script, string lamport, string concurrent, string misleading)
    {
        var played = Play($"script={script}");

        Assert.Equal(
            (lamport, concurrent, misleading),
            (played.Fact("lamport"), played.Fact("concurrent"), played.Fact("misleading")));
    }

    /// <summary>Without messages every two events of different processes are concurrent: 3 x 9 = 27.</summary>
    [Fact]
    public void Without_messages_only_events_of_one_process_are_ordered()
    {
        foreach (var script in LogicalScripts.Names)
        {
            var played = Play($"script={script}&m1=off&m2=off&m3=off");

            Assert.Equal(("36", "9", "27", "18"), Counts(played));
            Assert.Equal("a1 b2 c3 d1 e2 f3 g1 h2 i3", played.Fact("lamport"));
        }
    }

    /// <summary>
    /// Without m3, only a and b precede c, which adds six concurrent pairs: c with each of d through i.
    /// </summary>
    [Fact]
    public void A_lost_message_makes_pairs_concurrent()
    {
        var played = Play("m3=off");

        Assert.Equal("a-d, a-g, b-d, b-g, c-d, c-e, c-f, c-g, c-h, c-i, d-g, e-g, f-g", played.Fact("concurrent-list"));
        Assert.Equal("a1 b2 c3 d1 e3 f4 g1 h5 i6", played.Fact("lamport"));
    }

    [Fact]
    public void Lamport_numbers_mislead_and_vectors_do_not()
    {
        Assert.False(Play("").Holds());
        Assert.True(Play("").ShowsViolation());
        Assert.Equal(
            "4 of the 7 concurrent pairs are mistaken for cause and effect. L(d) = 1 is less than L(b) = 2, but d "
            + "did not happen before b: the vectors (0,1,0) and (2,0,0) cannot be compared.",
            Play("").Verdict("conclusion-holds").Reason);
        Assert.True(Play("infer=vector").Holds());
        Assert.False(Play("infer=vector").ShowsViolation());
    }

    [Fact]
    public void In_every_script_effects_have_larger_numbers_and_vectors_are_causality()
    {
        foreach (var query in EverySetting())
        {
            var played = Play(query);

            Assert.True(played.Verdict("effects-are-larger").Holds);
            Assert.True(played.Verdict("vectors-are-causality").Holds);
            Assert.Equal("36", played.Fact("pairs"));
            Assert.True(Play($"{query}&infer=vector").Holds());
        }
    }

    [Fact]
    public void Every_script_sends_and_receives_each_of_its_three_messages_once() =>
        Assert.All(LogicalScripts.Names, name =>
        {
            var script = LogicalScripts.Read(name, []);

            Assert.Equal(LogicalScripts.Messages, Sorted(script.Events.Select(happened => happened.Sends)));
            Assert.Equal(LogicalScripts.Messages, Sorted(script.Events.Select(happened => happened.Receives)));
            Assert.Equal([3, 3, 3], script.Events.CountBy(happened => happened.Process).Select(count => count.Value));
        });

    private static IEnumerable<string> Sorted(IEnumerable<string?> names) =>
        names.OfType<string>().Order(StringComparer.Ordinal);

    private static IEnumerable<string> EverySetting() =>
        from script in LogicalScripts.Names
        from lost in Enumerable.Range(0, 8)
        select $"script={script}&m1={Switched(lost, 1)}&m2={Switched(lost, 2)}&m3={Switched(lost, 4)}";

    private static string Switched(int lost, int bit) => (lost & bit) == 0 ? "on" : "off";

    private static (string Pairs, string Ordered, string Concurrent, string Misleading) Counts(ScenarioRun played) =>
        (played.Fact("pairs"), played.Fact("ordered"), played.Fact("concurrent"), played.Fact("misleading"));

    private static ScenarioRun Play(string query) => Ran.Scenario("logical-clocks", query);
}
