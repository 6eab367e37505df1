using Interview.Data.Partners;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Interviews.Partners;

/// <summary>The settings for who can be matched as partners, and for their meeting link.</summary>
/// <param name="Scope"><c>Site:Partners</c>.</param>
/// <param name="MeetingLink"><c>Site:MeetingLink</c>: a URL template that contains <c>{room}</c>, or null.</param>
internal sealed record PartnerSettings(PartnerScope Scope, string? MeetingLink)
{
    private const string RoomPlaceholder = "{room}";

    /// <summary>Reads the settings.</summary>
    /// <exception cref="SettingException">One of them can't be used.</exception>
    public static PartnerSettings Read(IConfiguration configuration)
    {
        var name = configuration["Site:Partners"] is { Length: > 0 } text ? text : nameof(PartnerScope.Off);
        if (!Enum.TryParse<PartnerScope>(name, ignoreCase: true, out var scope) || !Enum.IsDefined(scope))
        {
            throw new SettingException($"Site:Partners is \"{name}\"; it can be Off, Team, Company, or Everyone.");
        }

        var link = configuration["Site:MeetingLink"] is { Length: > 0 } pattern ? pattern : null;
        if (link is not null && !IsValidTemplate(link))
        {
            throw new SettingException(
                $"Site:MeetingLink is \"{link}\"; it should look like https://meet.example.org/{RoomPlaceholder}.");
        }

        return new PartnerSettings(scope, link);
    }

    /// <summary>A match's meeting URL: the link that either partner pasted, or else their own room.</summary>
    public Uri? GetMeetingUrl(MatchView match)
    {
        if (match.Link is not null)
        {
            return new Uri(match.Link);
        }

        if (match.CallKey is null || MeetingLink is null)
        {
            return null;
        }

        return new Uri(MeetingLink.Replace(RoomPlaceholder, match.CallKey, StringComparison.Ordinal));
    }

    private static bool IsValidTemplate(string link)
    {
        if (!link.Contains(RoomPlaceholder, StringComparison.Ordinal))
        {
            return false;
        }

        var example = link.Replace(RoomPlaceholder, "room", StringComparison.Ordinal);
        return Uri.TryCreate(example, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https";
    }
}
