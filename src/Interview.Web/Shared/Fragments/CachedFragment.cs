using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Rendering;

namespace Interview.Web.Shared.Fragments;

/// <summary>
/// A page fragment that's rendered once and shared by all visitors. Only the language and antiforgery tokens may vary,
/// so it can't contain personal data or interactive components.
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
        var pieces = await Cache.GetOrRender(Of, Part, ChildContent, context);
        _renderHandle.Render(builder => Write(builder, pieces));
    }

    /// <summary>Puts the visitor's token between the pieces.</summary>
    private void Write(RenderTreeBuilder builder, string[] pieces)
    {
        builder.AddMarkupContent(0, pieces[0]);
        if (pieces.Length > 1)
        {
            var token = Services.GetRequiredService<AntiforgeryStateProvider>().GetAntiforgeryToken()?.Value;
            foreach (var piece in pieces.Skip(1))
            {
                builder.AddContent(1, token);
                builder.AddMarkupContent(2, piece);
            }
        }
    }
}
