using Interview.Data.Hiring;
using Interview.Data.Hiring.Webhooks;
using Interview.Web.Hiring.Webhooks;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>A team's webhooks, and their recent deliveries.</summary>
public sealed partial class WebhookSection
{
    private IReadOnlyList<Webhook> _webhooks = [];
    private IReadOnlyList<Delivery> _deliveries = [];
    private string? _address;
    private string? _secret;
    private string? _problem;

    [Parameter, EditorRequired]
    public Guid TeamId { get; set; }

    [Parameter, EditorRequired]
    public Guid User { get; set; }

    [SupplyParameterFromForm(Name = "address")]
    private string? Address { get; set; }

    [SupplyParameterFromQuery]
    private string? Test { get; set; }

    /// <summary>The test that was just sent, or null. It's also null after the form for a new URL is posted.</summary>
    private Delivery? TestDelivery =>
        Address is null ? _deliveries.FirstOrDefault(delivery => $"{delivery.Id}" == Test) : null;

    [Inject]
    private WebhookEndpoints Webhooks { get; set; } = null!;

    [Inject]
    private WebhookUrlPolicy Addresses { get; set; } = null!;

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => LoadData();

    private async Task LoadData()
    {
        _webhooks = await Webhooks.ListForTeam(User, TeamId) ?? [];
        _deliveries = await Webhooks.ListDeliveries(User, TeamId) ?? [];
    }

    private async Task Add()
    {
        _address = Address ?? "";
        if (Addresses.Parse(_address) is not { } address)
        {
            _problem = new TeamRefusal.InvalidUrl(WebhookEndpoints.MaxUrlLength).Message;
            return;
        }

        var result = await Webhooks.Add(User, TeamId, address.AbsoluteUri);
        if (result is not NewWebhook added)
        {
            _problem = result.Refusal?.Message;
            return;
        }

        _address = null;
        _secret = added.Secret;
        await LoadData();
    }
}
