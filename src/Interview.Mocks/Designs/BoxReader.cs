using System.Text.RegularExpressions;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Reads what each box of a drawing is, and which boxes are one thing.</summary>
internal sealed partial class BoxReader(MockWorkload workload, Whiteboard board)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const StringComparison IgnoreCase = StringComparison.OrdinalIgnoreCase;
    private const int MaxNameLength = 40;

    /// <summary>A drawing is small if at most this many of its boxes have machines.</summary>
    private const int MaxBoxesInSmallDrawing = 2;

    private readonly Dictionary<string, BoardNodeKind> _kinds =
        board.Boxes.ToDictionary(label => label.Id, BoardLabelClassifier.Classify, StringComparer.Ordinal);

    public static bool MentionsCdn(string text) => CdnWords.IsMatch(text);

    public List<DesignBox> Read()
    {
        var boxes = board.Boxes
            .Select(label => new DesignBox(label.Id, label.Shorten(MaxNameLength), GetKind(label)))
            .ToList();
        var fleets = boxes.Where(box => box.HasMachines && Numbering.IsMatch(box.Name)).ToLookup(GetFleet);
        boxes = boxes.ConvertAll(box => box with { SameAs = FindOwner(box, boxes, fleets) });
        return [.. boxes.Zip(board.Boxes, (box, label) => box with { IsSingleServer = IsSingle(box, label, boxes) })];
    }

    /// <summary>A key that's the same for numbered boxes of one kind, such as "API 1" and "API 2".</summary>
    private static (BoxKind, string) GetFleet(DesignBox box) => (box.Kind, Numbering.Replace(box.Name, "#"));

    /// <summary>A replica is part of its primary, and a numbered box is part of the first of its fleet.</summary>
    private string? FindOwner(
        DesignBox box, IReadOnlyList<DesignBox> boxes, ILookup<(BoxKind, string), DesignBox> fleets)
    {
        var owner = fleets[GetFleet(box)].FirstOrDefault(box);
        if (_kinds[owner.Id] == BoardNodeKind.Replica)
        {
            var id = ListCallers(owner.Id)
                .FirstOrDefault(caller => _kinds[caller] is BoardNodeKind.Database or BoardNodeKind.Cache, owner.Id);
            var primary = boxes.First(other => other.Id == id);
            owner = fleets[GetFleet(primary)].FirstOrDefault(primary);
        }

        return owner == box ? null : owner.Id;
    }

    /// <summary>Whether neither a database's label nor a note says if it's one server or sharded.</summary>
    public bool IsUnstated(DesignBox box, IReadOnlyList<DesignBox> boxes) =>
        box is { Kind: BoxKind.Database, SameAs: null }
        && ReadIsSingle(box, board.Boxes.First(label => label.Id == box.Id), boxes) is null;

    /// <summary>Until it's asked about, a plain "Database" stands for one server only in a small drawing.</summary>
    private bool IsSingle(DesignBox box, BoardLabel label, IReadOnlyList<DesignBox> boxes)
    {
        var isSmallDrawing = boxes.Count(other => other.HasMachines) <= MaxBoxesInSmallDrawing;
        return box.Kind == BoxKind.Database
            && (ReadIsSingle(box, label, boxes) ?? (isSmallDrawing && PlainDatabase.IsMatch(label.Name)));
    }

    /// <summary>"MySQL cluster" stands for many servers. Null if nothing says, or if both are said.</summary>
    private bool? ReadIsSingle(DesignBox box, BoardLabel label, IReadOnlyList<DesignBox> boxes)
    {
        // Among several databases, a note's "not sharded" may be about another.
        var isOnly = boxes.Count(other => other is { Kind: BoxKind.Database, SameAs: null }) == 1;
        var notes = board.Texts.Select(text => text.Name)
            .Where(note => isOnly || !SingleWords.IsMatch(note) || note.Contains(label.Name, IgnoreCase))
            .Concat(board.Arrows.Where(arrow => arrow.To == label).Select(arrow => $"{arrow.From.Name} {arrow.Text}"))
            .Where(note => note.Contains("shard", IgnoreCase))
            .Prepend(label.Name)
            .ToList();
        var saysSingle = notes.Exists(SingleWords.IsMatch);
        var saysMany = ClusterWords.IsMatch(SingleWords.Replace(label.Name, ""))
            || notes.Exists(note => SingleWords.Replace(note, "").Contains("shard", IgnoreCase))
            || (Numbering.IsMatch(box.Name) && boxes.Any(other => other.SameAs == box.Id));
        if (saysSingle != saysMany)
        {
            return saysSingle;
        }

        return !saysSingle && RelationalWords.IsMatch(label.Name) ? true : null;
    }

    private IEnumerable<string> ListCallers(string id) =>
        board.Arrows.Where(arrow => arrow.To.Id == id).Select(arrow => arrow.From.Id);

    private bool Calls(BoardLabel label) => board.Arrows.Any(arrow => arrow.From == label);

    private bool CallsStore(BoardLabel label) => board.Arrows.Any(arrow => arrow.From == label
        && _kinds[arrow.To.Id] is BoardNodeKind.Database or BoardNodeKind.Cache);

    /// <summary>"App" and "Senders" sound like clients, but not behind a queue or in front of a database.</summary>
    private bool IsBetweenParts(BoardLabel label) => ListCallers(label.Id)
        .Any(id => CallsStore(label) || (_kinds[id] == BoardNodeKind.Queue && Calls(label)));

    private bool NamesHome(BoardLabel label, Func<Flow, bool> isWanted) => workload.Hints
        .Any(hints => isWanted(hints.Key) && hints.Value.CountHomeWords(label.Name) > 0);

    private BoxKind GetKind(BoardLabel label) => _kinds[label.Id] switch
    {
        BoardNodeKind.Client => IsBetweenParts(label) ? BoxKind.Service : BoxKind.Client,
        not BoardNodeKind.Files when MentionsCdn(label.Name) && !FileWords.IsMatch(label.Name) => BoxKind.Cdn,
        BoardNodeKind.Balancer when NamesHome(label, flow => flow.Connections > 0) => BoxKind.Service,
        BoardNodeKind.Balancer => BoxKind.Balancer,
        BoardNodeKind.Service => BoxKind.Service,
        BoardNodeKind.Cache => BoxKind.Cache,
        BoardNodeKind.Queue when LogWords.IsMatch(label.Name) && label.Shape != BoardShapes.Queue
            && (label.Shape == BoardShapes.Database || !Calls(label)) => BoxKind.Database,
        BoardNodeKind.Queue => BoxKind.Queue,
        BoardNodeKind.Files => BoxKind.Objects,
        BoardNodeKind.Cdn => FileWords.IsMatch(label.Name) ? BoxKind.Objects : BoxKind.Cdn,
        BoardNodeKind.ThirdParty => BoxKind.Other,
        _ when QueueWords.IsMatch(label.Name) => BoxKind.Queue,
        _ when SeriesWords.IsMatch(label.Name) => BoxKind.Series,
        _ when HoldsFiles(label) => BoxKind.Objects,
        _ when CacheWords.IsMatch(label.Name) && !DatabaseWords.IsMatch(label.Name) => BoxKind.Cache,
        BoardNodeKind.Unknown => InferKind(label),
        _ => BoxKind.Database,
    };

    private bool HoldsFiles(BoardLabel label)
    {
        var isMediaStorage = workload.Workload.Flows.Any(RoutedFlow.NeedsCdn) && MediaWords.IsMatch(label.Name);
        return (isMediaStorage || FileWords.IsMatch(label.Name)) && !DatabaseWords.IsMatch(label.Name);
    }

    private BoxKind InferKind(BoardLabel label)
    {
        var isCalled = ListCallers(label.Id).Any();
        if (BoardLabelClassifier.NamesAgent(label.Text) && (isCalled || CallsStore(label)))
        {
            return BoxKind.Service;
        }

        if (Calls(label))
        {
            return isCalled ? BoxKind.Service : BoxKind.Client;
        }

        return NamesHome(label, flow => flow.Connections == 0) ? BoxKind.Database : BoxKind.Other;
    }

    [GeneratedRegex(@"(?<=\w{2})[ #-]*\d+\b| [A-CN]$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Numbering { get; }

    [GeneratedRegex(@"mysql|postg|maria|sqlite|oracle|\bsql\b|\brds\b|(?<!non.?)relational|rdbms", Options, 1000)]
    private static partial Regex RelationalWords { get; }

    [GeneratedRegex(@"^(the )?(db|database)$", Options, 1000)]
    private static partial Regex PlainDatabase { get; }

    /// <summary>A denial of sharding, from the negation to the end of its clause, or a count of one.</summary>
    [GeneratedRegex(
        @"(\b(no(?!.?sql)|not|never|without|w/o)\b|n['’]t)[^,;.()]*(shard|partition|cluster|distribut)[^,;.()]*"
        + @"|\b(un|non-?)(shard|partition|cluster)\w*|shard\w*:? ((is|are) )?(later|no|not|none|\w+n['’]t)\b"
        + @"|\b(single|one|1)[ -](server|node|instance|machine)\b(?! (per|for each))",
        Options,
        1000)]
    private static partial Regex SingleWords { get; }

    [GeneratedRegex(
        @"shard|partition|cluster|distributed|vitess|citus|no-?\s?sql|cassandra|dynamo|mongo|redis|\b(or|per|by)\b"
        + "|scylla|hbase|bigtable|spanner|cockroach|elastic"
        + @"|/(?!\s*postg)|(\bx|×)\s?(\d|n\b)|\d\s?[x×]|servers|nodes",
        Options,
        1000)]
    private static partial Regex ClusterWords { get; }

    [GeneratedRegex(@"frontier|\sq$", Options, 1000)]
    private static partial Regex QueueWords { get; }

    [GeneratedRegex(@"^(?!.*(kafka|kinesis|queue|topic|stream)).*\blogs?\b", Options, 1000)]
    private static partial Regex LogWords { get; }

    [GeneratedRegex("cdn|content delivery|cloudfront|akamai|open connect|edge (server|node|location)", Options, 1000)]
    private static partial Regex CdnWords { get; }

    [GeneratedRegex(@"\b(s3|gcs|hdfs|blob|lake)\b|(file|media|content|html|page|chunk|block) stor", Options, 1000)]
    private static partial Regex FileWords { get; }

    [GeneratedRegex("storage|(video|raw|coded|processed|segment).* store|origin|(raw|coded) video", Options, 1000)]
    private static partial Regex MediaWords { get; }

    [GeneratedRegex("meta|sql|postg|cassandra|dynamo|mongo", Options, 1000)]
    private static partial Regex DatabaseWords { get; }

    [GeneratedRegex("redis|in.memory|bloom|quad.?tree", Options, 1000)]
    private static partial Regex CacheWords { get; }

    [GeneratedRegex(
        "time.?series|tsdb|influx|prometheus|timescale|victoria|mimir|thanos|clickhouse|druid|pinot|loki|olap",
        Options,
        1000)]
    private static partial Regex SeriesWords { get; }
}
