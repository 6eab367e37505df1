using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring;

/// <summary>The base class for team pages. To nonmembers, the team appears not to exist.</summary>
public abstract class TeamPage : DeferredComponent
{
    /// <summary>The team's id.</summary>
    [Parameter]
    public Guid Id { get; set; }

    /// <summary>The request.</summary>
    [CascadingParameter]
    public HttpContext Context { get; set; } = null!;

    /// <summary>The team, or null if the current user isn't a member.</summary>
    protected Team? Team { get; private set; }

    /// <summary>The current user's ID.</summary>
    protected Guid User => Context.User.GetVisitorId() ?? default;

    /// <summary>The team's base URL.</summary>
    protected string TeamUrl => $"/teams/{Id}";

    /// <summary>The current user's role in the team.</summary>
    protected TeamRole Role => Team?.Role ?? TeamRole.Viewer;

    /// <summary>The service that loads and updates teams.</summary>
    [Inject]
    protected TeamStore Teams { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        Team = await Teams.Find(User, Id);
        if (Team is not null)
        {
            await LoadData();
        }
    }

    /// <summary>Loads the team data that the page shows.</summary>
    protected virtual Task LoadData() => Task.CompletedTask;
}
