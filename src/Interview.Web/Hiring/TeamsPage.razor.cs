using Interview.Data.Hiring.Members;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring;

/// <summary>Lists the user's teams, or introduces the feature. Redirects a member of only one team to it.</summary>
public sealed partial class TeamsPage
{
    private IReadOnlyList<Membership> _teams = [];

    /// <summary>Any value shows the list of teams, even if there's only one.</summary>
    [SupplyParameterFromQuery]
    private string? All { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [Inject]
    private TeamStore Teams { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (Context.User.GetVisitorId() is not { } user)
        {
            return;
        }

        _teams = await Teams.ListForUser(user);
        if (_teams is [var only] && All is null && HttpMethods.IsGet(Context.Request.Method))
        {
            Navigation.NavigateTo($"/teams/{only.Id}");
        }
    }
}
