using System.Xml.Linq;
using Interview.Questions.Kinds.Cloze;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;

namespace Interview.Web.Library.Answering.Parts;

/// <summary>Renders a cloze question's HTML with a component in each gap.</summary>
/// <remarks>
/// Blazor accepts raw markup only as whole elements, so each ancestor of a gap is opened and closed explicitly.
/// </remarks>
public sealed class GappedText : ComponentBase
{
    private static readonly XElement Gap = XElement.Parse(ClozeQuestion.GapHtml);

    /// <summary>The text as HTML, with a <see cref="ClozeQuestion.GapHtml"/> for each gap.</summary>
    [Parameter, EditorRequired] public required string Html { get; set; }

    /// <summary>The template for a gap, which receives the gap's zero-based index.</summary>
    [Parameter, EditorRequired] public required RenderFragment<int> ChildContent { get; set; }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        var text = XElement.Parse($"<div>{Html}</div>", LoadOptions.PreserveWhitespace);
        var gaps = text.Descendants().Where(IsGap).ToList();
        RenderChildren(text, gaps, builder);
    }

    private void RenderChildren(XElement parent, List<XElement> gaps, RenderTreeBuilder builder)
    {
        foreach (var node in parent.Nodes())
        {
            if (node is not XElement element || !element.DescendantsAndSelf().Any(IsGap))
            {
                builder.AddMarkupContent(0, node.ToString(SaveOptions.DisableFormatting));
            }
            else if (IsGap(element))
            {
                builder.AddContent(1, ChildContent(gaps.IndexOf(element)));
            }
            else
            {
                builder.OpenElement(2, element.Name.LocalName);
                foreach (var attribute in element.Attributes())
                {
                    builder.AddAttribute(3, attribute.Name.LocalName, attribute.Value);
                }

                RenderChildren(element, gaps, builder);
                builder.CloseElement();
            }
        }
    }

    private static bool IsGap(XElement element) => XNode.DeepEquals(element, Gap);
}
