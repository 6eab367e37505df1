using System.Text.RegularExpressions;
using Interview.Mocks.Whiteboards;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Proposes what each box of a drawing is, and which boxes are one thing.</summary>
internal static partial class KindProposer
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int MaxNameLength = 40;

    /// <summary>A drawing is small if at most this many of its boxes have machines.</summary>
    private const int MaxBoxesInSmallDrawing = 2;

    public static List<DesignBox> Propose(Whiteboard board)
    {
        var callers = board.Arrows.Select(arrow => arrow.From.Id).ToHashSet(StringComparer.Ordinal);
        var callees = board.Arrows.Select(arrow => arrow.To.Id).ToHashSet(StringComparer.Ordinal);
        var kinds = board.Boxes.ToDictionary(label => label.Id, BoardGraph.Classify, StringComparer.Ordinal);
        var boxes = board.Boxes.Select(label => new DesignBox(
            label.Id,
            GetName(label),
            GetKind(label, kinds[label.Id], callers.Contains(label.Id), callees.Contains(label.Id))))
            .ToList();
        boxes = boxes.ConvertAll(box => IsConsumer(box, boxes, board) ? box with { Kind = BoxKind.Service } : box);
        var fleets = boxes.Where(box => box.HasMachines && Numbering.IsMatch(box.Name)).ToLookup(GetFleet);
        return boxes.ConvertAll(box => box with { SameAs = FindPrimary(box.Id) ?? FindFirstOfFleet(box) });

        string? FindPrimary(string id)
        {
            if (kinds[id] != BoardNodeKind.Replica)
            {
                return null;
            }

            return board.Arrows
                .Where(arrow => arrow.To.Id == id)
                .Select(arrow => arrow.From.Id)
                .FirstOrDefault(caller => kinds[caller] is BoardNodeKind.Database or BoardNodeKind.Cache);
        }

        string? FindFirstOfFleet(DesignBox box)
        {
            var first = fleets[GetFleet(box)].FirstOrDefault();
            return first == box ? null : first?.Id;
        }
    }

    /// <summary>
    /// Whether a box stands for one database server. A box named Cassandra or "MySQL cluster" stands for many, and so
    /// does a plain "Database" in a larger drawing.
    /// </summary>
    public static bool IsSingleServer(DesignBox box, List<DesignBox> boxes)
    {
        if (box is not { Kind: BoxKind.Database, SameAs: null } || ClusterWords.IsMatch(box.Name))
        {
            return false;
        }

        // "MySQL 1" and "MySQL 2" could be shards.
        if (Numbering.IsMatch(box.Name) && boxes.Exists(other => other.SameAs == box.Id))
        {
            return false;
        }

        if (RelationalWords.IsMatch(box.Name))
        {
            return true;
        }

        return PlainDatabase.IsMatch(box.Name) && boxes.Count(other => other.HasMachines) <= MaxBoxesInSmallDrawing;
    }

    /// <summary>A key that's the same for numbered boxes of one kind, such as "API 1" and "API 2".</summary>
    private static (BoxKind, string) GetFleet(DesignBox box) => (box.Kind, Numbering.Replace(box.Name, "#"));

    /// <summary>"Senders" sounds like a client, but a box between a queue and a store is a service.</summary>
    private static bool IsConsumer(DesignBox box, List<DesignBox> boxes, Whiteboard board)
    {
        if (box.Kind != BoxKind.Client)
        {
            return false;
        }

        var callers = board.Arrows.Where(arrow => arrow.To.Id == box.Id).Select(arrow => arrow.From.Id);
        return board.Arrows.Any(arrow => arrow.From.Id == box.Id)
            && callers.Any(id => boxes.Exists(caller => caller.Id == id && caller.Kind == BoxKind.Queue));
    }

    private static string GetName(BoardLabel label) => label.Name switch
    {
        "" => "Unnamed box",
        { Length: > MaxNameLength } name => $"{string.Concat(name.EnumerateRunes().Take(MaxNameLength)).TrimEnd()}…",
        var name => name,
    };

    private static BoxKind GetKind(BoardLabel label, BoardNodeKind kind, bool calls, bool isCalled) => kind switch
    {
        BoardNodeKind.Client => BoxKind.Client,
        BoardNodeKind.Balancer when ConnectionWords.IsMatch(label.Name) => BoxKind.Service,
        BoardNodeKind.Balancer => BoxKind.Balancer,
        BoardNodeKind.Service => BoxKind.Service,
        BoardNodeKind.Cache => BoxKind.Cache,
        BoardNodeKind.Queue => BoxKind.Queue,
        BoardNodeKind.Files => BoxKind.Objects,
        BoardNodeKind.Cdn => BoxKind.Cdn,
        _ => InferKind(label, kind, calls, isCalled),
    };

    private static BoxKind InferKind(BoardLabel label, BoardNodeKind kind, bool calls, bool isCalled)
    {
        if (QueueWords.IsMatch(label.Name))
        {
            return BoxKind.Queue;
        }

        if (SeriesWords.IsMatch(label.Name))
        {
            return BoxKind.Series;
        }

        if (kind is BoardNodeKind.Database or BoardNodeKind.Replica or BoardNodeKind.Index)
        {
            return BoxKind.Database;
        }

        if (kind == BoardNodeKind.Unknown && calls)
        {
            return isCalled ? BoxKind.Service : BoxKind.Client;
        }

        return BoxKind.Other;
    }

    [GeneratedRegex(@"(?<=\w{2})[ #-]*\d+\b| [A-CN]$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Numbering { get; }

    [GeneratedRegex(@"mysql|postgres|maria|sqlite|oracle|\bsql\b|\brds\b|relational|rdbms", Options, 1000)]
    private static partial Regex RelationalWords { get; }

    [GeneratedRegex(@"^(the )?(db|database)$", Options, 1000)]
    private static partial Regex PlainDatabase { get; }

    [GeneratedRegex(@"shard|partition|cluster|distributed|vitess|citus|no-?\s?sql|\bor\b|/", Options, 1000)]
    private static partial Regex ClusterWords { get; }

    [GeneratedRegex(@"(frontier|\sq)$", Options, 1000)]
    private static partial Regex QueueWords { get; }

    [GeneratedRegex(@"socket|\bws\b|connection|chat", Options, 1000)]
    private static partial Regex ConnectionWords { get; }

    [GeneratedRegex("time.?series|tsdb|influx|prometheus|timescale|clickhouse|druid|loki|olap", Options, 1000)]
    private static partial Regex SeriesWords { get; }
}
