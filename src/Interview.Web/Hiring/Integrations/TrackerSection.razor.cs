using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Integrations;
using Interview.Web.Hiring.Api.Trackers;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>Connects an applicant tracking system, and shows what its support needs to know.</summary>
public sealed partial class TrackerSection
{
    private const int MaxSecretLength = 500;

    private string? _key;

    [Parameter, EditorRequired] public required Guid TeamId { get; set; }
    [Parameter, EditorRequired] public required Tracker Tracker { get; set; }
    [Parameter, EditorRequired] public required IReadOnlyList<TrackerConnection> Connections { get; set; }
    [Parameter, EditorRequired] public EventCallback Connected { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private TrackerConnections Trackers { get; set; } = null!;
    [Inject] private ApiKeys Keys { get; set; } = null!;
    [Inject] private SiteUrl Site { get; set; } = null!;

    private string Id => $"{Tracker}".ToLowerInvariant();

    private string DisconnectFormId => $"{Id}-disconnect";

    private TrackerConnection? Connection => Connections.FirstOrDefault(connection => connection.Tracker == Tracker);

    private bool NeedsSecret => Tracker == Tracker.Ashby;

    private string BaseUrl => Site.ToAbsolute("/", Context.Request).TrimEnd('/');

    /// <summary>Ashby appends its own endpoint names.</summary>
    private string[] EndpointPaths =>
        Tracker == Tracker.Greenhouse ? ["/list_tests", "/send_test", "/test_status", "/request_errors"] : [""];

    private string EndpointUrls =>
        string.Join('\n', EndpointPaths.Select(path => BaseUrl + TrackerEndpoints.GetBasePath(Tracker) + path));

    /// <summary>A secret is sent as the user name in Basic authentication, so it can't contain a colon.</summary>
    private static bool IsValidSecret(string secret) =>
        secret.Length is > 0 and <= MaxSecretLength
        && secret.All(character => IsVisibleAscii(character) && character != ':');

    private static bool IsVisibleAscii(char character) => char.IsBetween(character, '!', '~');

    private async Task<Result<NextPage>> Connect()
    {
        var form = Context.Request.Form;
        if (Connection is not null && !form.ContainsKey("replace"))
        {
            return new Refusal.Invalid($"{Tracker} is already connected, and its key still works.");
        }

        var secret = NeedsSecret ? $"{form["secret"]}".Trim() : null;
        if (secret is not null && !IsValidSecret(secret))
        {
            return new Refusal.Invalid($"Paste the API key as {Tracker} shows it.");
        }

        var result = await Trackers.Connect(Context.GetMemberId(), TeamId, Tracker, BaseUrl, secret);
        if (result is string key)
        {
            _key = key;
            await Connected.InvokeAsync();
            StateHasChanged();
        }

        return result.Map(_ => NextPage.InPlace);
    }

    private async Task<Result<NextPage>> Disconnect(TrackerConnection connection) =>
        (await Keys.Withdraw(Context.GetMemberId(), TeamId, connection.Key)).ThenShow();
}
