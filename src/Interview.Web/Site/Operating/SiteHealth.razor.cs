using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Controls;
using Interview.Web.Site.Hosting;
using Interview.Web.Site.Operating.Monitoring;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Site.Operating;

/// <summary>Collects the site's problems and each node's status from memory.</summary>
public sealed partial class SiteHealth
{
    private SiteSnapshot _snapshot = new();
    private IReadOnlyList<SiteNodeStatus> _nodes = [];
    private IReadOnlyList<SiteProblem> _problems = [];

    /// <summary>More buttons.</summary>
    [Parameter] public RenderFragment? ChildContent { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private IConfiguration Configuration { get; set; } = null!;
    [Inject] private SiteUrl Site { get; set; } = null!;
    [Inject] private SiteMonitor SiteMonitor { get; set; } = null!;
    [Inject] private LocalNode Node { get; set; } = null!;
    [Inject] private TimeProvider Time { get; set; } = null!;

    private string Headline => _problems.Count switch
    {
        0 => "All is well",
        1 => "1 thing needs attention",
        var count => $"{count} things need attention",
    };

    private bool AreOtherNodesStale => _snapshot is { IsUnreachable: true, State: not null } && _nodes.Count > 1;

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _snapshot = SiteMonitor.View;
        _nodes = SiteNodeStatus.ListAll(Node, _snapshot);
        _problems =
        [
            .. InstallationChecks.CheckBackups(BackupSettings.Read(Configuration), _snapshot.State?.CreatedAt),
            .. SiteProblemDetector.Detect(_snapshot, _nodes, Time.GetUtcNow()),
            .. InstallationChecks.CheckSignIns(_nodes, Time.GetUtcNow()),
            .. InstallationChecks.CheckProxy(Context.Request, Site),
        ];
    }

    private static string DescribeState(SiteNodeStatus node)
    {
        if (node.IsSilent)
        {
            return $"Silent for {TimeText.FormatDuration(node.Age)}";
        }

        var uptime = $"Up {TimeText.FormatDuration(node.Metrics.Uptime)}";
        return node.IsLocal ? $"{uptime}, serves this page" : uptime;
    }

    private static int CountErrors(SiteNodeStatus node) => node.Metrics.Errors.Values.Sum();
}
