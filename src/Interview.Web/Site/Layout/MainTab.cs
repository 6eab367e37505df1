using Interview.Data.Hiring.Members;

namespace Interview.Web.Site.Layout;

/// <summary>An item of the main navigation.</summary>
/// <param name="Paths">The first path is the link, and all paths mark the item as active.</param>
internal sealed record MainTab(PathString[] Paths, string Name, string Icon)
{
    private static readonly MainTab Today = new(["/", "/plans", "/interview-day"], "Today", "flag");
    private static readonly MainTab Team = new(["/teams"], "Team", "people");
    private static readonly MainTab Docs = new(["/docs/teams", "/docs"], "Docs", "book");

    private static readonly MainTab Practice =
        new(
            [
                "/practice", "/questions", "/quiz", "/code", "/bookmarks", "/guides", "/glossary", "/sources",
                "/lookup", "/designs",
            ],
            "Practice",
            "check");

    private static readonly MainTab[] StudyTabs =
    [
        Practice,
        new(["/scenarios", "/try"], "Scenarios", "play"),
        new(["/mock", "/partners"], "Mocks", "clock"),
        new(["/progress"], "Progress", "progress"),
    ];

    /// <summary>Lists a page's tabs. Someone who only hires sees all study tabs once they open one.</summary>
    public static MainTab[] List(SiteUsage usage, PathString path) => usage switch
    {
        SiteUsage.Studying => [Today, .. StudyTabs],
        SiteUsage.Both => [Today, .. StudyTabs, Team],
        _ when StudyTabs.Any(tab => tab.IsActive(path)) => [Team, .. StudyTabs],
        _ => [Team, Practice, Docs],
    };

    public bool IsActive(PathString path) =>
        Paths.Any(prefix => path.StartsWithSegments(prefix, StringComparison.OrdinalIgnoreCase));
}
