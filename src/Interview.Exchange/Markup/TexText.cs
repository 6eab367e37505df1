using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Finds the formulas in TeX that Moodle, Anki, and Canvas draw, and writes them as text.</summary>
internal static partial class TexText
{
    private const string OfCanvas = "data-equation-content";

    /// <summary>Changes the formulas below an element; one that text can't say stays as it is.</summary>
    /// <param name="body">The element.</param>
    /// <param name="lose">Hears of those that stay.</param>
    public static void Adapt(IElement body, Action<string> lose)
    {
        foreach (var image in body.QuerySelectorAll($"img[{OfCanvas}]"))
        {
            var words = body.Owner!.CreateElement("span");
            words.TextContent = $"\\({image.GetAttribute(OfCanvas)}\\)";
            image.Replace(words);
        }

        foreach (var text in body.Descendants<IText>().Where(text => Formula().IsMatch(text.Data)).ToList())
        {
            if (text.ParentElement?.Closest("code, pre, kbd, samp, tt, script, style") is null)
            {
                text.Data = Formula().Replace(text.Data, formula => Written(formula, lose));
            }
        }
    }

    private static string Written(Match formula, Action<string> lose)
    {
        var words = TexFormula.Read(formula.Groups["tex"].Value);
        if (words is null)
        {
            lose("A formula stays in TeX, which isn't drawn here. Rewrite it as text.");
        }

        return words ?? formula.Value;
    }

    [GeneratedRegex(
        @"\\\((?<tex>.+?)\\\)|\\\[(?<tex>.+?)\\\]|\[\$\$?\](?<tex>.+?)\[/\$\$?\]|\$\$(?<tex>[^$]+)\$\$"
            + @"|\[latex\](?<tex>.+?)\[/latex\]",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Formula();
}
