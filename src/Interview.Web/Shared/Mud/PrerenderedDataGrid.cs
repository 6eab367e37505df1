using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Shared.Mud;

/// <summary>A grid with server-side data that has its rows from the start, instead of after its first render.</summary>
/// <typeparam name="T">The type of a row.</typeparam>
[CascadingTypeParameter(nameof(T))]
public sealed class PrerenderedDataGrid<T> : MudDataGrid<T>
{
    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        await base.OnInitializedAsync();
        await ReloadServerData();
    }
}
