using Markdig.Renderers;
using Markdig.Renderers.Html;

namespace Interview.Questions.Rendering;

/// <summary>Renders superscripts and subscripts as HTML, or as plain text within alt text.</summary>
internal sealed class ScriptRenderer : HtmlObjectRenderer<ScriptInline>
{
    /// <inheritdoc/>
    protected override void Write(HtmlRenderer renderer, ScriptInline script)
    {
        if (renderer.EnableHtmlForInline)
        {
            renderer.Write($"<{script.Tag}>").WriteEscape(script.Letters).Write($"</{script.Tag}>");
        }
        else
        {
            renderer.WriteEscape(script.Plain);
        }
    }
}
