using Interview.Data.Hiring;
using Interview.Data.Hiring.Webhooks;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>A team's webhooks, and their recent deliveries.</summary>
public sealed partial class WebhookSection
{
    private IReadOnlyList<Webhook> _webhooks = [];
    private IReadOnlyList<Delivery> _deliveries = [];
    private string? _secret;
    private Delivery? _test;

    [Parameter, EditorRequired]
    public Guid TeamId { get; set; }

    [Parameter, EditorRequired]
    public Guid User { get; set; }

    [SupplyParameterFromForm(Name = "address", FormName = "add")]
    private string? Address { get; set; }

    [Inject]
    private WebhookEndpoints Webhooks { get; set; } = null!;

    [Inject]
    private WebhookUrlPolicy Addresses { get; set; } = null!;

    [Inject]
    private WebhookClient Client { get; set; } = null!;

    [Inject]
    private DeliveryQueue Queue { get; set; } = null!;

    private string SectionUrl => $"/teams/{TeamId}/integrations#webhooks";

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => LoadData();

    private async Task LoadData()
    {
        _webhooks = await Webhooks.ListForTeam(User, TeamId) ?? [];
        _deliveries = await Webhooks.ListDeliveries(User, TeamId) ?? [];
    }

    private async Task<Result<NextPage>> Add()
    {
        if (Addresses.Parse(Address ?? "") is not { } address)
        {
            return new TeamRefusal.InvalidUrl(WebhookEndpoints.MaxUrlLength);
        }

        var result = await Webhooks.Add(User, TeamId, address.AbsoluteUri);
        if (result is NewWebhook added)
        {
            _secret = added.Secret;
            await LoadData();
            StateHasChanged();
        }

        return result.Map(_ => NextPage.InPlace);
    }

    /// <summary>Sends immediately, without retries, and shows the response.</summary>
    private async Task<Result<NextPage>> SendTest(Webhook webhook)
    {
        if (await Webhooks.Test(User, TeamId, webhook.Id) is not { } test)
        {
            return new Refusal.NotFound();
        }

        var outcome = await Client.Send(test, CancellationToken.None);

        // IsGone keeps the queue from retrying a failed test.
        await Queue.RecordOutcome(test.Id, outcome with { IsGone = true });
        await LoadData();
        _test = _deliveries.FirstOrDefault(delivery => delivery.Id == test.Id);
        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task<Result<NextPage>> Remove(Webhook webhook) =>
        (await Webhooks.Remove(User, TeamId, webhook.Id)).ThenShow(SectionUrl);

    private async Task<Result<NextPage>> SendAgain(Delivery delivery) =>
        (await Webhooks.SendAgain(User, TeamId, delivery.Id)).ThenShow(SectionUrl);
}
