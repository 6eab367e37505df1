using Markdig.Renderers;
using Markdig.Renderers.Html;

namespace Interview.Questions.Rendering;

/// <summary>Renders a glossary term with a CSS tooltip. It's focusable for keyboard and touch users.</summary>
internal sealed class ExplainedTerm : HtmlObjectRenderer<TermInline>
{
    /// <inheritdoc/>
    protected override void Write(HtmlRenderer renderer, TermInline term)
    {
        renderer.Write("<span class=\"term\"><dfn tabindex=\"0\" aria-describedby=\"").WriteEscape(term.Id);
        renderer.Write("\">").WriteEscape(term.Content);
        renderer.Write("</dfn><span role=\"tooltip\" id=\"").WriteEscape(term.Id);
        renderer.Write("\">").WriteEscape(term.Term.Says).Write("</span></span>");
    }
}
