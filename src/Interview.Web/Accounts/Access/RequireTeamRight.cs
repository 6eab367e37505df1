using Interview.Data.Hiring;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Access;

/// <summary>
/// Put this in each interactive component that holds a team's data. Once the user loses the right, the circuit drops
/// their messages and reloads the page. The page must require the same right, or it would keep reloading.
/// </summary>
public sealed class RequireTeamRight : ComponentBase, IDisposable
{
    /// <summary>The team that owns the data.</summary>
    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    /// <summary>The right that the user must keep.</summary>
    [Parameter, EditorRequired] public TeamRight Right { get; set; }

    [Inject] private CircuitTeamAccess Access { get; set; } = null!;

    /// <inheritdoc/>
    public void Dispose() => Access.Remove(this);

    /// <inheritdoc/>
    protected override void OnInitialized() => Access.Add(this);
}
