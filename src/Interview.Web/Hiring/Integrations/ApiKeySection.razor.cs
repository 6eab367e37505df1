using Interview.Data.Hiring.Api;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>Lists, creates, and revokes a team's API keys.</summary>
public sealed partial class ApiKeySection
{
    private IReadOnlyList<ApiKey> _keys = [];
    private string? _key;

    [Parameter, EditorRequired]
    public Guid TeamId { get; set; }

    [Parameter, EditorRequired]
    public Guid User { get; set; }

    [SupplyParameterFromForm(Name = "name", FormName = "create")]
    private string? Name { get; set; }

    [SupplyParameterFromForm(Name = "scope", FormName = "create")]
    private string[]? Scopes { get; set; }

    [Inject]
    private ApiKeys Keys { get; set; } = null!;

    private ApiScopes ChosenScopes => (Scopes ?? []).Aggregate(
        ApiScopes.None, (chosen, scope) => chosen | (FormText.ParseEnum<ApiScopes>(scope) ?? ApiScopes.None));

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => LoadData();

    private async Task LoadData() => _keys = await Keys.ListForTeam(User, TeamId) ?? [];

    private async Task<Result<NextPage>> Create()
    {
        var result = await Keys.Create(User, TeamId, Name ?? "", ChosenScopes);
        if (result is string key)
        {
            _key = key;
            await LoadData();
            StateHasChanged();
        }

        return result.Map(_ => NextPage.InPlace);
    }

    private async Task<Result<NextPage>> Withdraw(ApiKey key) => (await Keys.Withdraw(User, TeamId, key.Id)).ThenShow();
}
