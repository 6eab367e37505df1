using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>A superscript or subscript.</summary>
/// <param name="isRaised">True for a superscript, or false for a subscript.</param>
internal sealed class ScriptInline(bool isRaised, string letters) : LeafInline
{
    /// <summary>The superscript or subscript text.</summary>
    public string Letters => letters;

    /// <summary>The HTML tag name.</summary>
    public string Tag => isRaised ? "sup" : "sub";

    /// <summary>The plain-text form.</summary>
    public string Plain => isRaised ? ScriptText.Raised(letters) : ScriptText.Lowered(letters);
}
