using Interview.Data.Hiring.Integrations;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>Connects a team to applicant tracking systems and its own programs.</summary>
public sealed partial class IntegrationsPage
{
    private const int MaxSecretLength = 500;

    private IReadOnlyList<TrackerConnection>? _connections;
    private Tracker? _submittedTracker;
    private string? _key;
    private string? _problem;

    [SupplyParameterFromForm(Name = "secret")]
    private string? Secret { get; set; }

    [SupplyParameterFromForm(Name = "replace")]
    private string? Replace { get; set; }

    [Inject]
    private TrackerConnections Connections { get; set; } = null!;

    [Inject]
    private InvitationSender Invitations { get; set; } = null!;

    [Inject]
    private SiteUrl Address { get; set; } = null!;

    private string BaseUrl => Address.ToAbsolute("/", Context.Request).TrimEnd('/');

    /// <inheritdoc/>
    protected override async Task LoadData() => _connections = await Connections.ListForTeam(User, Id);

    /// <summary>A secret is sent as the user name in Basic authentication, so it can't contain a colon.</summary>
    private static bool IsValidSecret(string secret) =>
        secret.Length is > 0 and <= MaxSecretLength
        && secret.All(character => IsVisibleAscii(character) && character != ':');

    private static bool IsVisibleAscii(char character) => char.IsBetween(character, '!', '~');

    private TrackerConnection? FindConnection(Tracker tracker) =>
        _connections?.FirstOrDefault(connection => connection.Tracker == tracker);

    private string? FindKey(Tracker tracker) => _submittedTracker == tracker ? _key : null;

    private string? FindProblem(Tracker tracker) => _submittedTracker == tracker ? _problem : null;

    private async Task Connect(Tracker tracker, string? secret)
    {
        _submittedTracker = tracker;
        if (Replace is null && FindConnection(tracker) is not null)
        {
            _problem = $"{tracker} is already connected, and its key still works.";
            return;
        }

        if (secret is not null && !IsValidSecret(secret))
        {
            _problem = $"Paste the API key as {tracker} shows it.";
            return;
        }

        var result = await Connections.Connect(User, Id, tracker, BaseUrl, secret);
        _key = result is string key ? key : null;
        _problem = result.Refusal?.Message;
        await LoadData();
    }
}
