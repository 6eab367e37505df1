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
    private Task? _initialization;

    /// <inheritdoc/>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        if (_initialization is not null)
        {
            return Update();
        }

        _initialization = Initialize();
        return _initialization;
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
        await _initialization!;
        OnParametersSet();
        var loading = OnParametersSetAsync();
        StateHasChanged();
        if (!loading.IsCompletedSuccessfully)
        {
            await loading;
            StateHasChanged();
        }
    }
}
