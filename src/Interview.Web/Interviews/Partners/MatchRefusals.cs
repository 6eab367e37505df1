using Interview.Data.Partners;

namespace Interview.Web.Interviews.Partners;

/// <summary>Carries a refusal through a redirect, by its name.</summary>
internal static class MatchRefusals
{
    private static readonly MatchRefusal[] Redirected =
    [
        new MatchRefusal.NotBooked(),
        new MatchRefusal.TimeUnavailable(),
        new MatchRefusal.LinksNotAllowed(),
        new MatchRefusal.InvalidLink(),
        new MatchRefusal.LinkTooLong(Matches.MaxLinkLength),
        new MatchRefusal.InvalidChoice(),
        new MatchRefusal.NothingToExplain(),
        new MatchRefusal.AlreadyReported(),
        new MatchRefusal.UnknownTimeZone(),
    ];

    public static MatchRefusal? Find(string? name) => Array.Find(Redirected, refusal => refusal.GetType().Name == name);

    /// <summary>Adds a refusal's name to the URL of the page that explains it.</summary>
    public static string AddToUrl(string url, Result<Done> result) =>
        result is MatchRefusal refusal ? $"{url}?refused={refusal.GetType().Name}" : url;
}
