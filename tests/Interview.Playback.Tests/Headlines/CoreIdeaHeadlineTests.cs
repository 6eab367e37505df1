using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Playback.Narrators;

namespace Interview.Playback.Tests.Headlines;

/// <summary>Compares the headlines of the six core ideas with what their protocols' rules imply.</summary>
public sealed partial class CoreIdeaHeadlineTests
{
    private static readonly string[] Switch = ["off", "on"];
    private static readonly string[] CrashPoints = ["p0", "p1", "p2", "p3", "p4", "p5", "none"];

    private readonly Random _random = new(122);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void Each_claim_about_two_phase_commit_is_true(int n)
    {
        var settings =
            from point in Enumerable.Range(0, CrashPoints.Length)
            from no in Enumerable.Range(0, n + 1)
            from peers in Switch
            from replicated in Switch
            select (Point: point, No: no, Peers: peers, Replicated: replicated);

        Assert.All(settings, setting =>
        {
            var (point, no, peers, replicated) = setting;
            var headline = new Headline(
                "two-phase-commit", $"n={n}&crash={CrashPoints[point]}&no={no}&peers={peers}&replicated={replicated}");
            var commits = no == 0 && point >= 3;

            // The databases vote in order, until one says no. The first is also the first to hear the decision.
            var yesVoters = Enumerable.Range(1, point < 2 ? point : n).TakeWhile(database => database != no);
            var inDoubt = point >= 5 ? 0 : yesVoters.Count(database => point < 4 || database > 1);
            var isStuck = replicated == "off" && inDoubt > 0 && (peers == "off" || inDoubt == n);

            headline.AssertClaims(
                ("vote yes, so", commits && point == 6),
                ("votes no, so", no > 0 && point == 6),
                ("stuck holding locks", isStuck),
                (" is stuck", inDoubt == 1),
                ("Both databases are stuck", inDoubt == 2 && n == 2),
                ("3 databases are stuck", inDoubt == 3),
                ("standby takes over", replicated == "on" && inDoubt > 0),
                ("by asking a peer", peers == "on" && inDoubt > 0 && inDoubt < n),
                ("before any yes", !yesVoters.Any()),
                ("votes no before", no == 1 && point > 0),
                ("blocks no one", inDoubt == 0),
                ("all voted yes", inDoubt == n),
                ("finds no decision", point < 3));
            Assert.Equal(commits ? "commit" : "abort", headline.GetFact("outcome"));
            Assert.DoesNotContain(commits ? "abort" : " commit", headline.Sentence, StringComparison.Ordinal);
            Assert.Equal(isStuck, headline.Outcome == DesignOutcome.Breaks);
        });
    }

    [Fact]
    public void Each_claim_about_a_saga_is_true()
    {
        var settings =
            from n in new[] { 2, 3, 8 }
            from k in Enumerable.Range(0, n + 1)
            from flags in Enumerable.Range(0, 16)
            select (n, k, flags & 1, (flags >> 1) & 1, (flags >> 2) & 1, flags >> 3);

        Assert.All(settings, setting =>
        {
            var (n, k, fails, retries, pending, reads) = setting;
            var headline = new Headline(
                "saga",
                $"n={n}&k={k}&q=0.{5 * fails}&retry={Switch[retries]}"
                    + $"&pending={Switch[pending]}&reader={Switch[reads]}");
            var isStuck = k > 1 && fails > retries;
            var isMisled = k > 1 && reads > pending;

            headline.AssertClaims(
                ("whole trip is booked", k == 0),
                ("partly booked", isStuck),
                ("already confirmed", isMisled && !isStuck),
                ("nothing to undo", k == 1),
                ("so the saga cancels", k > 1 && !isStuck && !isMisled),
                ("One undo fails", fails == 1 && retries == 1),
                ("only pending", pending == 1),
                ("nothing is left", fails == 0));
            Assert.Equal(isStuck || isMisled, headline.Outcome == DesignOutcome.Breaks);
            Assert.True(k < 2 || isStuck || isMisled || headline.Outcome == DesignOutcome.Holds);
        });
    }

    [Fact]
    public void Each_claim_about_hashing_is_true() => Assert.All(Enumerable.Range(0, 60), _ =>
    {
        var n = _random.Next(2, 12);
        var scheme = Pick("mod", "ring", "ring", "slots", "jump", "rendezvous", "maglev");
        var change = Pick("add", "remove", "none");
        var headline = new Headline("ring", $"scheme={scheme}&n={n}&change={change}&v={Pick("1", "3", "100")}");
        var largerCount = change == "add" ? n + 1 : n;
        var needless = GetNumber(headline, "needless");
        var load = Math.Max(GetNumber(headline, "imbalance"), GetNumber(headline, "imbalance-after"));

        headline.AssertClaims(
            ("clockwise", scheme == "ring" && change == "none"),
            ($"hash mod {n}.", scheme == "mod" && change == "none"),
            ("fixed slot", scheme == "slots"),
            ("Jump hashing", scheme == "jump"),
            ("takes the highest", scheme == "rendezvous"),
            ("in a table", scheme == "maglev"),
            ("of all keys move", needless > 400),
            ($"S{n + 1} takes", change == "add"),
            ("hands over", change == "remove"),
            ("No others move", needless == 0),
            ("move, too", needless > 0),
            ("uneven", load > 1.5));
        if (scheme == "mod" && change != "none")
        {
            // A key stays only if its two remainders are equal.
            var percent = double.Parse(Percentage().Match(headline.Sentence).Value, CultureInfo.InvariantCulture);
            Assert.Equal(100 - (100.0 / largerCount), percent, tolerance: 1.5);
        }
    });

    [Fact]
    public void Each_claim_about_gossip_is_true() => Assert.All(Enumerable.Range(0, 80), _ =>
    {
        var nodes = _random.Next(5, 20);
        var down = Enumerable.Range(2, _random.Next(3)).ToList();
        var deadline = _random.Next(1, 14);
        var exchange = Pick("push", "push-pull");
        var headline = new Headline(
            "gossip",
            $"nodes={nodes}&deadline={deadline}&exchange={exchange}&loss={Pick("0", "30")}"
                + $"&down={(down.Count == 0 ? "none" : string.Join('.', down))}");
        var live = nodes - down.Count;
        var isInTime = GetNumber(headline, "chance-in-time") >= 0.99;

        headline.AssertClaims(
            ($" all {live}", exchange != "push" || Math.Pow(2, deadline) >= live),
            ($" of {live} ", headline.Sentence.StartsWith($"{deadline} round", StringComparison.Ordinal)),
            (" down, ", headline.Sentence.StartsWith($"With {down.Count} node", StringComparison.Ordinal)),
            ("or asks", exchange == "push-pull"),
            ("99% of runs need at most", isInTime),
            ("need more than", !isInTime),
            ("All runs", exchange == "push" && Math.Pow(2, deadline) < live));
        Assert.Equal(isInTime, headline.Outcome == DesignOutcome.Holds);
    });

    [Fact]
    public void Each_claim_about_a_pool_of_threads_is_true() => Assert.All(Enumerable.Range(0, 200), _ =>
    {
        var breaker = Pick("none", "consecutive", "ratio");
        var rate = _random.Next(1, 30);
        var threads = _random.Next(1, 80);
        var timeout = _random.Next(0, 12);
        var outage = 10 * _random.Next(0, 4);
        var headline = new Headline(
            "circuit-breaker",
            $"breaker={breaker}&rate={rate}&threads={threads}&timeout={timeout}&outage={outage}&open=15");
        var stalls = GetNumber(headline, "stalled") > 0;
        var opens = double.TryParse(headline.GetFact("opens-at"), CultureInfo.InvariantCulture, out var opensAt);

        // By Little's law, two kinds of request that take 0.2 s need 0.4 threads for each call per second.
        headline.AssertClaims(
            ("too small even for healthy", threads < 0.4 * rate && stalls),
            ("enough threads", outage == 0 && !stalls),
            ("use up every thread", stalls && !opens && threads <= rate * (timeout + 0.4) + 1),
            ("threads last", !stalls && !opens),
            ("at once", timeout == 0),
            ("only opens after", opens && opensAt >= timeout),
            ("threads run out", stalls),
            ("already back", opensAt >= outage),
            ("Checkout keeps working", !stalls && opens && opensAt < outage),
            ("stays closed", breaker != "none"),
            ("Nothing stops the calls", breaker == "none"));
    });

    [Fact]
    public void Each_claim_about_a_raft_cluster_is_true() => Assert.All(Enumerable.Range(0, 60), _ =>
    {
        var servers = _random.Next(3, 8);
        var down = new HashSet<int>();
        var acts = new List<string>();
        var last = 0;
        foreach (var index in Enumerable.Range(0, _random.Next(5)))
        {
            last = _random.Next(servers);
            var crashes = down.Add(last) || !down.Remove(last);
            acts.Add($"{4000 + (6000 * index)}{(crashes ? 'c' : 's')}{last}");
        }

        var headline = new Headline(
            "raft-election",
            $"view=cluster&servers={servers}&cluster-seed={_random.Next(100)}"
                + $"&acts={string.Join('_', acts.DefaultIfEmpty("none"))}");
        var up = servers - down.Count;
        var leader = headline.GetFact("leader");

        headline.AssertClaims(
            ($"{leader} leads, and copies", acts.Count == 0),
            ($"With {up} of {servers} servers up", 2 * up <= servers),
            ("no one can win", leader == "none"),
            ($"{leader} wins the election", 2 * up > servers),
            ($"{leader} still leads", 2 * up > servers),
            ($"S{last + 1} crashes", down.Contains(last)),
            ($"S{last + 1} is back", !down.Contains(last)));
        Assert.Equal($"{up}", headline.GetFact("servers-up"));
        Assert.DoesNotContain(down, server => leader == $"S{server + 1}");
        Assert.Equal(2 * up <= servers, headline.Outcome == DesignOutcome.Unavailable);
    });

    [Theory]
    [InlineData("4000x0-1_4000x0-2_4000x0-3_4000x0-4_4000c1_4000c2", "S1 only reaches 1 of 5 servers")]
    [InlineData("4000x0-1_4000x0-2_4100h0-1_4100h0-2", "S1 still leads")]
    public void A_leader_only_counts_the_servers_that_it_reaches(string acts, string words) => Assert.Contains(
        words, new Headline("raft-election", $"view=cluster&acts={acts}").Sentence, StringComparison.Ordinal);

    [GeneratedRegex(@"[\d.]+(?=%)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Percentage();

    private static double GetNumber(Headline headline, string fact) =>
        headline.GetFact(fact).Split('/').Select(part => double.Parse(part, CultureInfo.InvariantCulture))
            .Aggregate((numerator, denominator) => numerator / denominator);

    private string Pick(params string[] values) => values[_random.Next(values.Length)];
}
