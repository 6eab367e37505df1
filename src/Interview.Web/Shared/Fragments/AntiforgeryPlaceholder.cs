using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.Options;

namespace Interview.Web.Shared.Fragments;

/// <summary>Marks where each visitor's antiforgery token goes in a cached form.</summary>
/// <param name="names">The name of the field.</param>
internal sealed class AntiforgeryPlaceholder(IOptions<AntiforgeryOptions> names) : AntiforgeryStateProvider
{
    /// <summary>The placeholder, randomized at startup so that no content contains it by accident.</summary>
    public static readonly string Text = Guid.NewGuid().ToString("n");

    public override AntiforgeryRequestToken GetAntiforgeryToken() => new(Text, names.Value.FormFieldName);
}
