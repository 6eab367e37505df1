using System.Globalization;
using Interview.Playback.Narrators;

namespace Interview.Playback.Tests.Headlines;

/// <summary>Compares what widgets claim about random settings with the run's facts, or with a calculation.</summary>
public sealed class HeadlineTests
{
    private const int Samples = 150;

    private readonly Random _random = new(101);

    [Fact]
    public void Each_claim_about_a_lease_is_true() => Assert.All(Enumerable.Range(0, 2 * Samples), _ =>
    {
        var ttl = _random.Next(5, 13);
        var start = _random.Next(11);
        var fences = _random.Next(3) > 0;
        var announces = _random.Next(2) > 0;
        var precaution = Pick("none", "recheck", "revoke", "wait");
        var headline = new Headline(
            "lease-and-fence",
            $"ttl={ttl}&pause-start={start}&pause={_random.Next(20)}&renewal={Pick("on", "off")}"
                + $"&fencing={Format(fences)}&announce={Format(announces)}&precaution={precaution}");
        var lateness = GetTime("a-writes") - GetTime("lease-ends");
        var readOfB = GetTime("b-writes") - 2;
        var isAccepted = headline.GetFact("a-accepted") == "yes";
        var lost = headline.GetFact("lost");
        var isSafe = fences && announces;

        headline.AssertClaims(
            ("and stops", precaution == "recheck" && start >= GetTime("lease-ends") && !isAccepted),
            ("would lose data", !isSafe),
            ("loses data", !isSafe),
            ("would reject", isSafe),
            ("without fencing", !fences),
            ("only takes effect", fences && !announces),
            ("rejects A's late write", lateness >= 0 && !isAccepted),
            ("B has already written", GetTime("b-writes") < GetTime("a-writes")),
            ("writes in time", lateness < 0),
            ("still holds the lease", lateness < 0),
            ("late, before B reads", lateness >= 0 && GetTime("a-writes") < readOfB),
            ("nothing is lost", lost == "none"),
            ("overwrites B's", lost == "B" && lateness > 0),
            ("and is lost", lost == "A" && fences),
            ("after B has read", lost == "A" && GetTime("a-writes") >= readOfB),
            ("before expiry", lateness < 0),
            ("after expiry", lateness > 0));
        Assert.Equal(isSafe, headline.Outcome == DesignOutcome.Holds);
        Assert.Equal(lost != "none", headline.Outcome == DesignOutcome.Breaks);
        Assert.Equal($"Up to {ttl + readOfB - GetTime("lease-ends"):0} s", headline.Figures[2]);

        decimal GetTime(string fact) => decimal.Parse(headline.GetFact(fact), CultureInfo.InvariantCulture);
    });

    [Fact]
    public void Each_claim_about_a_quorum_is_true() => Assert.All(Enumerable.Range(0, Samples), _ =>
    {
        var n = _random.Next(1, 8);
        var w = _random.Next(1, n + 1);
        var r = _random.Next(1, n + 1);
        var down = _random.Next(_random.Next(n + 1) + 1);
        var isSloppy = _random.Next(3) == 0;
        var headline = new Headline(
            "quorum", $"n={n}&w={w}&r={r}&down={down}&sloppy={Format(isSloppy)}&holders-down={Pick("0", "0", "1")}");
        var works = headline.GetFact("works");
        var overlaps = Math.Min(w, n - down) + r > n;

        headline.AssertClaims(
            ("Every later read sees", !isSloppy && works == "both" && headline.GetFact("miss-after-return") == "0"),
            ("This read sees", overlaps && works == "both"),
            ("sloppy quorum", isSloppy),
            ("read can miss the write", !overlaps && works is "both" or "writes only"),
            ("back without it", down > 0),
            ("don't have to overlap", w + r <= n),
            ("Reads fail", works == "writes only"),
            ("Writes are rejected", works == "reads only"),
            ("Reads and writes are rejected", works == "neither"),
            (", greater than N", w + r > n),
            ("not greater than N", w + r <= n));
        Assert.Equal(!isSloppy && works == "both" && overlaps, headline.Outcome == DesignOutcome.Holds);
        Assert.Equal($"Tolerates {n - (isSloppy ? r : Math.Max(w, r))} down", headline.Figures[0]);
    });

    [Fact]
    public void Each_claim_about_clocks_is_true() => Assert.All(Enumerable.Range(0, Samples), _ =>
    {
        var (script, pasts, stamps) = DrawEvents(count: _random.Next(2, 9));
        var pairs = pasts.Keys.SelectMany(_ => pasts.Keys, (a, b) => (A: a, B: b)).Where(p => p.A != p.B).ToList();
        var concurrent = pairs.FindAll(p => !pasts[p.B].Contains(p.A) && !pasts[p.A].Contains(p.B));
        var usesVectors = _random.Next(2) == 0;
        var misleading = concurrent.FindAll(p => !usesVectors && stamps[p.A] < stamps[p.B]);
        var (first, second) = pairs[_random.Next(pairs.Count)];
        var query = $"script={script}{(usesVectors ? "&infer=vector" : "")}";
        var headline = new Headline("logical-clocks", query, Pick("", $"{first}", $"{first}.{second}"));

        headline.AssertClaims(
        [
            .. pairs.Select(p => ($"Event {p.A} happened before {p.B}", pasts[p.B].Contains(p.A))),
            .. pairs.Select(p => ($"Events {p.A} and {p.B} are concurrent", concurrent.Contains(p))),
            .. pairs.Select(p => ($"put {p.A} before {p.B}", misleading.Contains(p))),
            .. pairs.Select(p => ($"{p.A} and {p.B} are concurrent, and their", stamps[p.A] == stamps[p.B])),
            .. Enumerable.Range(1, 7).Select(count => ($"{count} event", pasts[first].Count == count)),
            ("No event happened", pasts[first].Count == 0),
            ("vector", usesVectors),
            ("Lamport timestamps work here", !usesVectors && misleading.Count == 0),
        ]);
        Assert.Equal(usesVectors, headline.Outcome == DesignOutcome.Holds);
        Assert.Equal(
            [$"{(pairs.Count - concurrent.Count) / 2}", $"{concurrent.Count / 2}", $"{misleading.Count}"],
            headline.Figures);
    });

    [Theory]
    [InlineData(3, "may still commit")]
    [InlineData(4, "can't commit later")]
    public void Only_a_write_that_a_voter_got_can_commit_later(int down, string expected) =>
        Assert.Contains(expected, new Headline("cluster-size", $"n=4&down={down}").Sentence, StringComparison.Ordinal);

    [Fact]
    public void A_sticky_replica_is_lucky_because_it_can_fail() =>
        Assert.Equal(DesignOutcome.Lucky, new Headline("monotonic-reads", "routing=sticky").Outcome);

    private static string Format(bool isOn) => isOn ? "on" : "off";

    private string Pick(params string[] values) => values[_random.Next(values.Length)];

    /// <summary>Draws one event for each column. Its Lamport timestamp is the length of its longest chain.</summary>
    private (string Script, Dictionary<char, HashSet<char>> Pasts, Dictionary<char, int> Stamps) DrawEvents(int count)
    {
        List<string> parts = ["", "", ""];
        var pasts = new Dictionary<char, HashSet<char>>();
        var stamps = new Dictionary<char, int>();
        foreach (var (column, name) in "abcdefgh"[..count].Index())
        {
            var process = _random.Next(3);
            var causes = parts[process].Where(char.IsLetter).ToList();
            if (column > 0 && _random.Next(2) == 0)
            {
                causes.Add((char)('a' + _random.Next(column)));
                parts.Add($"{causes[^1]}{name}");
            }

            parts[process] += $"{name}{column + 1}";
            pasts[name] = [.. causes, .. causes.SelectMany(cause => pasts[cause])];
            stamps[name] = 1 + causes.Select(cause => stamps[cause]).DefaultIfEmpty().Max();
        }

        return (string.Join('-', parts), pasts, stamps);
    }
}
