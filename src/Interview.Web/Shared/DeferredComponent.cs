using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared;

/// <summary>The base class for all components. It defers the first render until data has loaded.</summary>
/// <remarks>
/// By default, Blazor also renders while a component awaits its data. SQLite completes synchronously and PostgreSQL
/// doesn't, so a page could work with one and fail with the other. An interactive component keeps its prerendered
/// markup while it waits.
/// </remarks>
public abstract class DeferredComponent : ComponentBase
{
    private Task? _first;

    /// <inheritdoc/>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        return _first is null ? _first = Initialize() : Update();
    }

    private async Task Initialize()
    {
        OnInitialized();
        await OnInitializedAsync();
        OnParametersSet();
        await OnParametersSetAsync();
        StateHasChanged();
    }

    private async Task Update()
    {
        await _first!;
        OnParametersSet();
        var reading = OnParametersSetAsync();
        StateHasChanged();
        if (!reading.IsCompletedSuccessfully)
        {
            await reading;
            StateHasChanged();
        }
    }
}
