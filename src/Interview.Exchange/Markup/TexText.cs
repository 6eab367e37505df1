using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Finds the formulas in TeX that Moodle and Anki draw, and writes them as text.</summary>
internal static partial class TexText
{
    /// <summary>Converts the formulas in an element to text, leaving unsupported ones unchanged.</summary>
    /// <param name="lose">Receives a warning for each unsupported formula.</param>
    public static void Adapt(IElement body, Action<string> lose)
    {
        foreach (var text in body.Descendants<IText>().Where(text => FormulaRegex().IsMatch(text.Data)).ToList())
        {
            if (text.ParentElement?.Closest("code, pre, kbd, samp, tt, script, style") is null)
            {
                text.Data = FormulaRegex().Replace(
                    text.Data, formula => Convert(formula.Groups["tex"].Value, formula.Value, lose));
            }
        }
    }

    /// <summary>Converts a formula to text, or warns and returns the original if it's unsupported.</summary>
    public static string Convert(string tex, string written, Action<string> lose)
    {
        var words = TexFormula.Read(tex);
        if (words is null)
        {
            lose("A formula stays in TeX, which isn't rendered here. Rewrite it as text.");
            return written;
        }

        return words;
    }

    public static string RemoveFormulas(string text) => FormulaRegex().Replace(text, " ");

    // An opening delimiter stops the match, so an unclosed formula doesn't scan the whole text.
    [GeneratedRegex(
        @"\\\((?<tex>(\\[^(]|[^\\])+?)\\\)|\\\[(?<tex>(\\[^\[]|[^\\])+?)\\\]|\[\$\$?\](?<tex>[^$]+)\[/\$\$?\]"
            + @"|\$\$(?<tex>[^$]+)\$\$|\[latex\](?<tex>[^\[]+)\[/latex\]",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FormulaRegex();
}
