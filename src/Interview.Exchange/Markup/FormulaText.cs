using AngleSharp.Dom;
using Interview.Questions;

namespace Interview.Exchange.Markup;

/// <summary>Converts structural MathML elements to plain text.</summary>
internal static class FormulaText
{
    /// <summary>Formats an exponent, subscript, fraction, or root. Annotations become empty.</summary>
    public static string Extract(IElement part)
    {
        var words = part.Children.Select(child => child.TextContent.Trim()).ToList();
        return (part.LocalName, words) switch
        {
            ("msup", [var basis, var power]) => basis + ScriptText.Raised(power),
            ("msub", [var basis, var index]) => basis + ScriptText.Lowered(index),
            ("mfrac", [var above, var below]) => $"{Parenthesize(above)}/{Parenthesize(below)}",
            ("msqrt", _) => $"√{Parenthesize(string.Concat(words))}",
            ("annotation" or "annotation-xml", _) => "",
            _ => part.TextContent,
        };
    }

    private static string Parenthesize(string words) => words.All(char.IsLetterOrDigit) ? words : $"({words})";
}
