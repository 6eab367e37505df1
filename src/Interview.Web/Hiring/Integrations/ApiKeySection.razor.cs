using Interview.Data.Hiring.Api;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Integrations;

/// <summary>Lists, creates, and revokes a team's API keys.</summary>
public sealed partial class ApiKeySection
{
    private IReadOnlyList<ApiKey> _keys = [];
    private string? _key;
    private string? _problem;

    [Parameter, EditorRequired]
    public Guid TeamId { get; set; }

    [Parameter, EditorRequired]
    public Guid User { get; set; }

    [SupplyParameterFromForm(Name = "name")]
    private string? Name { get; set; }

    [SupplyParameterFromForm(Name = "scope")]
    private string[]? Scopes { get; set; }

    [Inject]
    private ApiKeys Keys { get; set; } = null!;

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => LoadData();

    private async Task LoadData() => _keys = await Keys.ListForTeam(User, TeamId) ?? [];

    private async Task Create()
    {
        var scopes = ApiScopes.None;
        foreach (var scope in Scopes ?? [])
        {
            scopes |= FormText.ParseEnum<ApiScopes>(scope) ?? ApiScopes.None;
        }

        var result = await Keys.Create(User, TeamId, Name ?? "", scopes);
        _key = result is string key ? key : null;
        _problem = result.Refusal?.Message;
        await LoadData();
    }
}
