namespace Interview.Simulation.Designs;

/// <summary>Boxes, and the path that each flow takes through them.</summary>
/// <param name="Paths">The IDs of the boxes on each flow's path. The last is its home, which has the data.</param>
public sealed record Design(
    IReadOnlyList<DesignBox> Boxes,
    IReadOnlyList<(string From, string To)> Arrows,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Paths)
{
    /// <summary>The ID of one of the workload's options.</summary>
    public string? Choice { get; init; }

    /// <summary>Whether the servers that hold connections forward messages to each other.</summary>
    public bool ServersForward { get; init; }

    public DesignBox? Find(string? id) => Boxes.FirstOrDefault(box => box.Id == id);

    /// <summary>Returns a box, or the one that it's grouped with.</summary>
    public DesignBox Resolve(string id)
    {
        var box = Find(id)!;
        return box.SameAs is null ? box : Find(box.SameAs)!;
    }
}

public sealed record DesignBox(string Id, string Name, BoxKind Kind)
{
    /// <summary>The number of shards, or null if it's managed or unknown. A service has one.</summary>
    public int? Shards { get => Kind == BoxKind.Service ? 1 : field; init; }

    /// <summary>The copies of each shard, with the leader, or null if it's autoscaled, managed, or unknown.</summary>
    public int? Copies { get; init; }

    /// <summary>Whether a cache or a queue keeps its data on disk, or null if that's unknown.</summary>
    public bool? IsOnDisk { get; init; }

    /// <summary>Whether a queue hands out all of its work in order of arrival, or null if that's unknown.</summary>
    public bool? IsFifo { get; init; }

    /// <summary>Whether it's a database that's drawn as one server, and so has one shard.</summary>
    public bool IsSingleServer { get; init; }

    /// <summary>The ID of the box that this one is part of, such as a replica's primary.</summary>
    public string? SameAs { get; init; }

    public bool IsDurable => Kind is BoxKind.Database or BoxKind.Series or BoxKind.Objects || IsOnDisk == true;

    public bool IsCache => Kind is BoxKind.Cache or BoxKind.Cdn;

    public bool HoldsData => IsDurable || IsCache;

    /// <summary>Whether it runs on machines that can fill up or fail. The other kinds are assumed to scale.</summary>
    public bool HasMachines =>
        Kind is BoxKind.Service or BoxKind.Cache or BoxKind.Database or BoxKind.Series or BoxKind.Queue;
}

public enum BoxKind
{
    Client,
    Balancer,
    Cdn,
    Service,
    Cache,
    Database,

    /// <summary>A time-series or log store.</summary>
    Series,
    Queue,

    /// <summary>Object storage.</summary>
    Objects,
    Other,
}
