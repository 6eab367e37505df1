using Interview.Data.Hiring;
using Interview.Data.Hiring.Sets;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets;

/// <summary>Duplicates, archives, or deletes a set, from its own menu or the table's.</summary>
public sealed partial class SetMenuItems(
    SetLifecycle sets, NavigationManager navigation, IDialogService dialogs, ISnackbar snackbar)
{
    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter, EditorRequired] public required SetOverview Set { get; set; }

    /// <summary>Raised after the set was archived or restored.</summary>
    [Parameter] public EventCallback Changed { get; set; }

    private async Task Duplicate()
    {
        var copy = await sets.Duplicate(User, TeamId, Set.Id);
        snackbar.ShowRefusal(copy.Outcome);
        if (copy.Succeeded)
        {
            navigation.NavigateTo($"/teams/{TeamId}/sets/{copy.Value}", forceLoad: true);
        }
    }

    private async Task SetArchived(Guid set, bool isArchived)
    {
        var outcome = await sets.SetArchived(User, TeamId, set, isArchived);
        snackbar.ShowRefusal(outcome);
        if (outcome == TeamOutcome.Succeeded && isArchived)
        {
            var message = Set.IsUsed ? "Archived. People who are invited can still finish." : "Archived.";
            snackbar.OfferUndo(message, () => SetArchived(set, isArchived: false));
        }

        await Changed.InvokeAsync();
    }

    private async Task Delete()
    {
        var isConfirmed = await dialogs.ShowMessageBoxAsync(
            "Delete this set?", "Its questions stay. This can't be undone.", yesText: "Delete", cancelText: "Cancel");
        if (isConfirmed != true)
        {
            return;
        }

        var outcome = await sets.Delete(User, TeamId, Set.Id);
        snackbar.ShowRefusal(outcome);
        if (outcome == TeamOutcome.Succeeded)
        {
            navigation.NavigateTo($"/teams/{TeamId}", forceLoad: true);
        }
    }
}
