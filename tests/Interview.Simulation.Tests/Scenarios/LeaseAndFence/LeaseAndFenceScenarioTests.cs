namespace Interview.Simulation.Tests.Scenarios.LeaseAndFence;

public sealed class LeaseAndFenceScenarioTests
{
    [Theory]
    // A pauses from 2 s to 17 s: B is granted at 10 s and writes at 12 s.
    [InlineData("", "A", "yes", "10", "B")]
    [InlineData("fencing=on", "B", "no", "10", "none")]
    // To 9 s: A writes within its lease, and B has read that.
    [InlineData("pause=7", "B", "yes", "10", "none")]
    [InlineData("pause=7&fencing=on", "B", "yes", "10", "none")]
    // To 11 s: the storage has not seen token 34 yet; B had read at its grant.
    [InlineData("pause=9&fencing=on", "B", "yes", "10", "A")]
    [InlineData("pause=9", "B", "yes", "10", "A")]
    [InlineData("pause=9&fencing=on&announce=on", "B", "no", "10", "none")]
    // To 10 s: at that very moment B is granted the lease first.
    [InlineData("pause=8&fencing=on&announce=on", "B", "no", "10", "none")]
    [InlineData("pause=8", "B", "yes", "10", "A")]
    // To 12 s, when B writes too: A comes first.
    [InlineData("pause=10&fencing=on", "B", "yes", "10", "A")]
    // Announcing to a storage that does not compare changes nothing.
    [InlineData("announce=on", "A", "yes", "10", "B")]
    // Without a pause, the run is safe unless the lease is shorter than the work.
    [InlineData("pause=0", "B", "yes", "10", "none")]
    [InlineData("ttl=5&pause-start=10&pause=0", "A", "yes", "5", "B")]
    // B is granted only after the end of the run.
    [InlineData("ttl=30", "A", "yes", "30", "none")]
    // Renewal cannot help a paused holder; it only moves the end of the lease.
    [InlineData("renewal=on", "A", "yes", "10", "B")]
    [InlineData("renewal=on&pause-start=5", "A", "yes", "13.333", "B")]
    [InlineData("renewal=on&ttl=9&pause-start=6&pause=15", "A", "yes", "12", "B")]
    [InlineData("renewal=on&ttl=9&pause-start=7&pause=15&fencing=on", "B", "no", "15", "none")]
    public void The_order_at_the_storage_decides(
        string query, string stored, string accepted, string granted, string lost)
    {
        var run = Ran.Scenario("lease-and-fence", query);

        Assert.Equal(
            [stored, accepted, granted, lost],
            new[] { "stored", "a-accepted", "b-granted", "lost" }.Select(name => run.Find(name)!.Value.Text));
        Ran.Check(run);
    }

    [Theory]
    [InlineData("", false, false)]
    [InlineData("fencing=on", true, true)]
    [InlineData("pause=9&fencing=on", true, false)]
    [InlineData("pause=9&fencing=on&announce=on", true, true)]
    [InlineData("pause=7", true, true)]
    [InlineData("renewal=on", false, false)]
    public void Each_promise_needs_its_own_half_of_the_fix(string query, bool inOrder, bool nothingLost) =>
        Assert.Equal(
            [inOrder, nothingLost],
            Ran.Scenario("lease-and-fence", query).Verdicts.Select(verdict => verdict.Holds));

    [Theory]
    [InlineData("", "22")]
    [InlineData("pause=0", "20")]
    [InlineData("pause=60", "67")]
    [InlineData("pause=13", "20")]
    [InlineData("pause=14", "21")]
    public void The_run_ends_at_20_s_or_5_s_after_the_write_of_A(string query, string end) =>
        Assert.Equal(end, Ran.Value("lease-and-fence", query, "ends").Text);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_a_crash_B_takes_over_when_a_countdown_of_the_TTL_runs_out(bool renews)
    {
        int[] ttls = [6, 9, 15, 30];
        foreach (var (ttl, crashAt) in ttls.SelectMany(ttl => Enumerable.Range(0, 6).Select(at => (ttl, at))))
        {
            var (second, left, renewals) = (0, ttl, 0);
            while (left > 0)
            {
                second++;
                left--;
                if (renews && second < crashAt && second % (ttl / 3) == 0)
                {
                    left = ttl;
                    renewals++;
                }
            }

            var run = Ran.Scenario(
                "lease-and-fence", $"crash=on&ttl={ttl}&pause-start={crashAt}&renewal={(renews ? "on" : "off")}");

            Assert.Equal(($"{second - crashAt}", $"{renewals}"), (run.Fact("takeover"), run.Fact("renewals")));
            Assert.Equal(("never", "B", "none"), (run.Fact("a-writes"), run.Fact("stored"), run.Fact("lost")));
            Ran.Check(run);
        }
    }

    [Fact]
    public void Waiting_one_more_TTL_delays_the_takeover_by_that_much() =>
        Assert.Equal("59", Ran.Fact("lease-and-fence", "crash=on&ttl=30&pause-start=1&precaution=wait", "takeover"));

    [Fact]
    public void The_reasons_name_the_times_of_the_run() => Assert.Equal(
        [
            "A writes at 17 s with token 33 over the write from B at 12 s with token 34.",
            "A wrote at 17 s over what B had written at 12 s.",
        ],
        Ran.Scenario("lease-and-fence", "").Verdicts.Select(verdict => verdict.Reason));
}
