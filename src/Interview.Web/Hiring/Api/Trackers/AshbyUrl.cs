using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>The URL where Ashby accepts updates. Unlike Greenhouse, Ashby doesn't include it in requests.</summary>
/// <param name="Update">The address of <c>assessment.update</c>.</param>
internal sealed record AshbyUrl(Uri Update)
{
    private const string Setting = "Webhooks:AshbyAddress";
    private const string DefaultUrl = "https://api.ashbyhq.com";

    /// <summary>Reads the setting.</summary>
    /// <exception cref="SettingException">The value isn't a valid URL.</exception>
    public static AshbyUrl Read(IConfiguration configuration)
    {
        var configured = configuration[Setting];
        var text = string.IsNullOrEmpty(configured) ? DefaultUrl : configured;
        if (Uri.TryCreate($"{text.TrimEnd('/')}/assessment.update", UriKind.Absolute, out var address)
            && address.Scheme is "http" or "https")
        {
            return new AshbyUrl(address);
        }

        throw new SettingException($"{Setting} is \"{text}\"; it should look like {DefaultUrl}.");
    }
}
