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
    public static IReadOnlyList<SiteNodeStatus> ListAll(LocalNode own, SiteSnapshot view)
    {
        var local = new SiteNodeStatus(own.Name, own.CollectMetrics(view.ClockAhead), TimeSpan.Zero, IsLocal: true);
        var others = (view.State?.Nodes ?? [])
            .Where(node => node.Id != own.Id)
            .Select(node => new SiteNodeStatus(
                node.Name, NodeMetrics.FromJson(node.Figures), node.Age, IsLocal: false));
        return [.. others.Prepend(local).OrderBy(node => node.Name, StringComparer.Ordinal)];
    }
}
