using MudBlazor;

namespace Interview.Web.Shared.Mud;

/// <summary>
/// A MudBlazor switch for pages without MudBlazor's script. The script only handles keys, which a native checkbox
/// already does.
/// </summary>
public sealed class ScriptlessSwitch : MudSwitch<bool>
{
    /// <inheritdoc/>
    protected override void OnAfterRender(bool firstRender)
    {
    }

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) => Task.CompletedTask;
}
