using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Fragments;

/// <summary>
/// A page fragment that's rendered once and shared by all visitors. Only the language may vary, so it can't contain
/// personal data, a form that posts, or interactive components.
/// </summary>
/// <remarks>Like any cache, it has to save at least a tenth of its page's time on a warm server.</remarks>
public sealed class CachedFragment : IComponent
{
    private RenderHandle _renderHandle;

    /// <summary>The cache key: the bank object or other immutable object that the fragment shows.</summary>
    [Parameter, EditorRequired] public required object Of { get; set; }

    /// <summary>A name that distinguishes several fragments of the same object.</summary>
    [Parameter] public string Part { get; set; } = "";

    /// <summary>Whether to use the cache. If false, the fragment is rendered for this visitor.</summary>
    [Parameter] public bool IsShared { get; set; } = true;

    /// <summary>The content to cache.</summary>
    [Parameter, EditorRequired] public required RenderFragment ChildContent { get; set; }

    [Inject] private FragmentCache Cache { get; set; } = null!;
    [Inject] private IServiceProvider Services { get; set; } = null!;

    /// <inheritdoc/>
    public void Attach(RenderHandle renderHandle) => _renderHandle = renderHandle;

    /// <inheritdoc/>
    public async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        if (!IsShared)
        {
            _renderHandle.Render(ChildContent);
            return;
        }

        var context = new FragmentRenderContext(Services, _renderHandle.Assets);
        var html = await Cache.GetOrRender(Of, Part, ChildContent, context);
        _renderHandle.Render(builder => builder.AddMarkupContent(0, html));
    }
}
