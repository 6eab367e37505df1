using System.Collections.Frozen;
using System.Numerics;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Clocks;
using Interview.Playback.Narrators.Commits;
using Interview.Playback.Narrators.Elections;
using Interview.Playback.Narrators.Leases;
using Interview.Playback.Narrators.Quorums;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Narrators.Rings;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using static Interview.Playback.Gallery.Sketch;

namespace Interview.Playback.Gallery;

/// <summary>The gallery's pictures. Each shows one run of its scenario, in few and large words.</summary>
public static class GalleryPictures
{
    private static readonly FrozenDictionary<string, Lazy<string>> Pictures = new[]
    {
        Define<QuorumScene>("quorum", "w=2&r=2", DrawQuorum),
        Define<ClocksScene>("logical-clocks", "script=ring&infer=vector", DrawClocks),
        Define<LeaseScene>("lease-and-fence", "", DrawLease),
        Define<ClusterScene>("partition", "policy=accept", DrawPartition),
        Define<RaftScene>("raft-election", "view=cluster", DrawRaft),
        Define("lost-update", "", (sketch, narrator) => DrawRace(sketch, (RaceNarrator)narrator)),
        Define<CommitScene>("two-phase-commit", "crash=none", DrawCommit),
        Define<RingScene>("ring", "scheme=ring&change=none", DrawRing),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>A scenario's picture as an SVG element, or null if it has none.</summary>
    public static string? Find(string scenarioId) => Pictures.GetValueOrDefault(scenarioId)?.Value;

    private static KeyValuePair<string, Lazy<string>> Define<TScene>(
        string id, string query, Action<Sketch, TScene> draw)
        where TScene : StageScene =>
        Define(id, query, (sketch, narrator) => draw(sketch, (TScene)narrator.DrawResult(narrator.Narrate(id))));

    private static KeyValuePair<string, Lazy<string>> Define(string id, string query, Action<Sketch, Narrator> draw) =>
        new(id, new Lazy<string>(() =>
        {
            var scenario = ScenarioCatalog.Find(id)!;
            var settings = Settings.Read(scenario, query).Settings;
            var sketch = new Sketch();
            draw(sketch, Narrator.Create(story: null, settings, scenario.Run(settings, SituationRunCache.Seed)));
            return sketch.ToString();
        }));

    private static void DrawQuorum(Sketch sketch, QuorumScene scene)
    {
        var replicas = scene.Replicas.Select((replica, index) => (Replica: replica, X: 68f + (72 * index))).ToList();
        Outline("write", replica => replica.WrittenAt is not null, GetHue(1), side: -1);
        Outline("read", replica => replica.ReadAt is not null, GetHue(2), side: 1);
        foreach (var (replica, x) in replicas)
        {
            if (replica.WrittenAt is null)
            {
                sketch.AddBox(new(x, 75), new(48), Gray, "old");
            }
            else
            {
                sketch.AddBox(new(x, 75), new(48), GetHue(1), "new", isSolid: true);
            }
        }

        void Outline(string verb, Func<QuorumScene.Replica, bool> isMember, string color, int side)
        {
            var members = replicas.Where(place => isMember(place.Replica)).Select(place => place.X).ToList();
            sketch.AddBox(new(members.Average(), 75 + (5 * side)), new(members[^1] - members[0] + 76, 72), color);
            sketch.AddText(new(members.Average(), 75 + (55 * side)), $"{verb} {members.Count}", color);
        }
    }

    /// <summary>Draws the first two processes, up to the first message between them.</summary>
    private static void DrawClocks(Sketch sketch, ClocksScene scene)
    {
        var message = scene.Messages[0];
        var lastColumn = scene.Events[message.To].Column;
        foreach (var (process, name) in scene.Processes.Take(2).Index())
        {
            sketch.AddText(new(22, GetY(process)), name, Light);
            sketch.AddLine(new(40, GetY(process)), new(264, GetY(process)), Gray);
        }

        var from = Locate(scene.Events[message.From]);
        var to = Locate(scene.Events[message.To]);
        sketch.AddArrow(from, Vector2.Lerp(from, to, 0.86f), Light);
        foreach (var gridEvent in scene.Events.Where(other => other.Process < 2 && other.Column <= lastColumn))
        {
            var color = GetHue(gridEvent.Process);
            sketch.AddBox(Locate(gridEvent), new(13), color, isSolid: true);
            var offset = new Vector2(0, gridEvent.Process == 0 ? -22 : 23);
            sketch.AddText(Locate(gridEvent) + offset, gridEvent.Stamp, color, 16);
        }

        static int GetY(int process) => 50 + (50 * process);

        Vector2 Locate(ClocksScene.GridEvent at) => new(70 + (160f * at.Column / lastColumn), GetY(at.Process));
    }

    private static void DrawLease(Sketch sketch, LeaseScene scene)
    {
        var leases = scene.Bars.Where(bar => bar.Lane == 0).ToList();
        foreach (var (worker, lease) in leases.Index())
        {
            var y = 56 + (52 * worker);
            var size = new Vector2(GetX(lease.To) - GetX(lease.From.Second) - 4, 32);
            sketch.AddText(new(20, y), $"{(char)('A' + worker)}", Light);
            sketch.AddBox(new(GetX((lease.From.Second + lease.To) / 2), y), size, GetHue(worker), "holds lock", true);
        }

        var expiry = GetX(leases[0].To);
        sketch.AddLine(new(expiry, 32), new(expiry, 134), Amber);
        sketch.AddText(new(expiry, 20), "TTL", Amber);
        foreach (var write in scene.Requests.Where(request => request.Look == LeaseScene.Style.Late))
        {
            sketch.AddBox(new(GetX(write.When.Second) - 12, 56), new(96, 32), Red, "still writes");
        }

        float GetX(double second) => 36 + (float)(230 * second / leases[^1].To);
    }

    private static void DrawPartition(Sketch sketch, ClusterScene scene)
    {
        var actions = scene.Steps.SelectMany(step => step).ToList();
        var servers = scene.Rows[^1].Nodes.Select(node => node.Name).ToList();
        foreach (var (side, group) in actions.OfType<NetworkSplits>().First().Groups.Index())
        {
            foreach (var (index, server) in group.Intersect(servers, StringComparer.Ordinal).Index())
            {
                var value = actions.OfType<NodeShows>().Last(shown => shown.Node == server).Text;
                var center = new Vector2(42 + (166 * side) + (36 * index), index % 2 == side ? 98 : 52);
                sketch.AddBox(center, new(46), GetHue(3 * side), value);
            }
        }

        sketch.AddPath("M170 16l-13 20 14 20-14 20 14 20-14 20 13 20", Red, 3);
    }

    private static void DrawRaft(Sketch sketch, RaftScene scene)
    {
        var servers = scene.Stretch.Frames.Take(scene.Plan.Servers).ToList();
        var leader = Locate(servers.Single(server => server.Look.Leads).Node);
        foreach (var server in servers)
        {
            var center = Locate(server.Node);
            sketch.AddBox(center, new(36), GetHue(0), scene.Stretch.Names[server.Node], isSolid: server.Look.Leads);
            if (!server.Look.Leads)
            {
                var margin = 22 * Vector2.Normalize(center - leader);
                sketch.AddArrow(leader + margin, center - margin, GetHue(0));
            }
        }

        sketch.AddText(leader - new Vector2(0, 29), "leader", Amber);

        Vector2 Locate(int server) => GetPoint(new(140, 88), new(88, 46), (double)server / servers.Count);
    }

    private static void DrawRace(Sketch sketch, RaceNarrator narrator)
    {
        var cards = narrator.View.Board.Cards;
        foreach (var (turn, card) in cards.Index())
        {
            var verb = card.Kind == RaceCardKind.Read ? "read" : "write";
            var center = new Vector2(74 + (132 * card.Client), 24 + (21 * turn));
            sketch.AddBox(center, new(92, 28), GetHue(card.Client), $"{verb} {card.Values[0].Text}");
        }

        var increments = cards.Where(card => card.Kind != RaceCardKind.Read).Select(_ => " + 1");
        var sum = $"{cards[0].Values[0].Text}{string.Concat(increments)} = {cards[^1].Values[0].Text}";
        sketch.AddText(new(140, 126), sum, Red, 19);
    }

    private static void DrawCommit(Sketch sketch, CommitScene scene)
    {
        sketch.AddBox(new(140, 28), new(112, 30), GetHue(0), scene.Coordinator.Name);
        foreach (var vote in scene.Messages.Where(message => message.To == CommitScene.CoordinatorLane))
        {
            var side = vote.From == 0 ? -1 : 1;
            sketch.AddArrow(new(140 + (78 * side), 102), new(140 + (32 * side), 48), Amber);
            sketch.AddText(new(140 + (80 * side), 68), vote.Text, Amber);
            sketch.AddBox(new(140 + (84 * side), 122), new(84, 32), GetHue(2), scene.Databases[vote.From].Name);
        }

        var decision = scene.Spans.Single(span => span.Look == CommitScene.Style.Log).Labels[^1];
        sketch.AddBox(new(140, 86), new(76, 26), Light, decision, isSolid: true);
    }

    private static void DrawRing(Sketch sketch, RingScene scene)
    {
        const int radius = 54;
        var center = new Vector2(Width, Height) / 2;
        var points = scene.Points!;
        foreach (var (index, point) in points.Index())
        {
            var from = index == 0 ? points[^1].At - 1 : points[index - 1].At;
            sketch.AddArc(center, radius, from, point.At, GetHue(point.Server), 4);
        }

        foreach (var point in points)
        {
            var name = scene.Servers[point.Server].Name;
            sketch.AddBox(GetPoint(center, new(radius), point.At), new(28), GetHue(point.Server), name, isSolid: true);
        }

        var key = scene.Keys[scene.Followed];
        var end = points.First(point => point.Server == key.Before).At;
        sketch.AddBox(GetPoint(center, new(radius), key.At), new(10), Light, isSolid: true);
        sketch.AddText(GetPoint(center, new(radius + 26), key.At), "key", Light);
        sketch.AddArc(center, 30, key.At, end - 0.03, Light, 2);
        sketch.AddArrow(GetPoint(center, new(30), end - 0.04), GetPoint(center, new(30), end), Light);
    }
}
