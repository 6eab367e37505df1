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
        snackbar.ShowRefusal(copy.Refusal);
        if (copy is Guid id)
        {
            navigation.NavigateTo($"/teams/{TeamId}/sets/{id}", forceLoad: true);
        }
    }

    private async Task SetArchived(Guid set, bool isArchived)
    {
        var result = await sets.SetArchived(User, TeamId, set, isArchived);
        snackbar.ShowRefusal(result.Refusal);
        if (result is Done && isArchived)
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

        var result = await sets.Delete(User, TeamId, Set.Id);
        snackbar.ShowRefusal(result.Refusal);
        if (result is Done)
        {
            navigation.NavigateTo($"/teams/{TeamId}", forceLoad: true);
        }
    }
}
