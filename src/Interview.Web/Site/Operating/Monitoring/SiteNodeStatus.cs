namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>A node's status, as known to this node.</summary>
/// <param name="Name">Its machine and port.</param>
/// <param name="Metrics">The node's most recently reported metrics.</param>
/// <param name="Age">How old that report was when the database was last read.</param>
/// <param name="IsLocal">Whether this is the node that's serving the request.</param>
internal sealed record SiteNodeStatus(string Name, NodeMetrics Metrics, TimeSpan Age, bool IsLocal)
{
    /// <summary>Whether it has missed several reports.</summary>
    public bool IsSilent => Age >= TimeSpan.FromMinutes(1);

    /// <summary>Lists this node's current status and the other nodes' last reported status.</summary>
    public static IReadOnlyList<SiteNodeStatus> ListAll(LocalNode own, SiteSnapshot view) =>
    [
        .. (view.State?.Nodes ?? []).Where(other => other.Id != own.Id)
            .Select(
                other => new SiteNodeStatus(
                    other.Name, NodeMetrics.FromJson(other.Figures), other.Age, IsLocal: false))
            .Prepend(new SiteNodeStatus(own.Name, own.CollectMetrics(view.ClockAhead), TimeSpan.Zero, IsLocal: true))
            .OrderBy(line => line.Name, StringComparer.Ordinal),
    ];
}
