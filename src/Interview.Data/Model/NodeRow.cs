namespace Interview.Data.Model;

/// <summary>The latest status report from an app process. The process deletes its row on shutdown.</summary>
internal sealed class NodeRow
{
    /// <summary>The node's ID, regenerated at each startup.</summary>
    public required Guid Id { get; init; }

    /// <summary>The node's machine name and port.</summary>
    public required string Name { get; init; }

    /// <summary>When the node last reported, by the database's clock, because a node's clock may be wrong.</summary>
    public required DateTimeOffset SeenAt { get; init; }

    /// <summary>The node's metrics, as JSON so that different versions can read them during an upgrade.</summary>
    public required string Figures { get; init; }
}
