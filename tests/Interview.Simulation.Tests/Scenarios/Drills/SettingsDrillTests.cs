using Interview.Simulation.Clusters;
using Interview.Simulation.Scenarios.Drills;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Drills;

/// <summary>A's lease ends at 10 s, and B writes at 12 s. A pauses at 2 s and writes when it resumes.</summary>
public sealed class SettingsDrillTests
{
    private const string Link = "lease-and-fence?pause=5";

    private readonly SettingsDrill _drill = Drilled.Settable(Link, "tokens-in-order", "pause");

    [Theory]
    [InlineData(5, false, 0)]
    [InlineData(9, false, 1)]
    [InlineData(11, true, 1)]
    [InlineData(60, true, 1)]
    public void A_pause_past_the_next_holder_breaks_the_order(int pause, bool isAccepted, int changes)
    {
        var judged = _drill.Judge(Drilled.Run($"lease-and-fence?pause={pause}"));

        Assert.Equal((isAccepted, changes), (judged.IsAccepted, judged.Length));
    }

    [Fact]
    public void What_may_not_be_set_has_to_stay()
    {
        Assert.Contains(
            "Time to live has to stay 10",
            _drill.Refuse(Drilled.Run("lease-and-fence?pause=15&ttl=5")),
            StringComparison.Ordinal);
        Assert.Contains(
            "not steps", _drill.Refuse(Drilled.Run("lease-and-fence?pause=15", 0)), StringComparison.Ordinal);
    }

    [Fact]
    public void One_change_is_the_fewest() =>
        Assert.Equal((true, 1), (_drill.Search.CanBreak, _drill.Search.Least));

    [Fact]
    public void A_fence_cannot_be_broken_by_any_pause() =>
        Assert.False(Drilled.Settable("lease-and-fence?fencing=on", "tokens-in-order", "pause").Search.CanBreak);

    // W + R > N is needed: with N = 3 and W = 2, R = 1 is too few and R = 2 is enough.
    [Fact]
    public void Claims_are_settled_by_trying_every_value()
    {
        Assert.True(new ClaimDrill(Drilled.Settable("quorum?n=3&w=3&r=1", "read-sees-write", "r")).IsTrue);
        Assert.False(new ClaimDrill(Drilled.Settable("quorum?n=3&w=2&r=2", "read-sees-write", "r")).IsTrue);
    }

    // Attiya, Bar-Noy and Dolev (JACM 1995): overlap alone is not enough, a read has to write back what it found.
    [Fact]
    public void Claims_are_settled_by_searching_every_run()
    {
        const string Promised = "no-new-then-old";

        var overlap = new ClaimDrill(Drilled.Steered("quorum-inversion?n=3&w=2&r=2", Promised));
        Assert.False(overlap.IsTrue);
        Assert.True(overlap.Refutation.Judge(overlap.Refutation.Search.Run!).IsAccepted);
        Assert.True(new ClaimDrill(Drilled.Steered("quorum-inversion?n=3&w=2&r=2&write-back=on", Promised)).IsTrue);
    }

    [Fact]
    public void Faults_are_counted_from_what_a_run_shows()
    {
        var builder = new TraceBuilder([new Lane("A", "client"), new Lane("B", "server")]);
        var first = builder.Add(0, TraceEventKind.Send, "A asks.");
        builder.Receive(1, first, "B is asked.");
        builder.Receive(1, first, "B is asked again.");
        builder.Drop(1, builder.Add(0, TraceEventKind.Send, "A asks for more."), "It is lost.");
        builder.Add(1, TraceEventKind.Crash, "B crashes.");
        builder.Add(1, TraceEventKind.Restart, "B restarts.");
        builder.Add(1, TraceEventKind.Crash, "B crashes again.");

        var faults = FaultCount.Of(builder.Build());

        Assert.Equal(new FaultBudget(Drop: 1, Duplicate: 1, Crash: 2), faults);
        Assert.Equal("2 crashes, 1 lost message and 1 duplicate message", FaultCount.InWords(faults));
        Assert.Equal("no fault", FaultCount.InWords(FaultBudget.None));
        Assert.False(faults.IsWithin(new FaultBudget(Drop: 1, Duplicate: 1, Crash: 1)));
        Assert.True(faults.IsWithin(FaultBudget.Any));
    }
}
