using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Code.Parts;

/// <summary>Highlights read-only Python, so that a page without an editor needs no script.</summary>
internal static partial class PythonHighlighter
{
    private static readonly string[] Kinds = ["comment", "string", "name", "keyword", "number"];

    /// <summary>Renders one numbered element per line. Their combined text is the code.</summary>
    /// <param name="highlightedLine">The line to highlight, or null.</param>
    public static MarkupString ToHtml(string code, int? highlightedLine)
    {
        var html = new StringBuilder();
        var line = 0;
        OpenLine();
        foreach (var (text, kind) in Tokenize(code.TrimEnd()))
        {
            foreach (var (index, part) in text.Split('\n').Index())
            {
                if (index > 0)
                {
                    html.Append("\n</span>");
                    OpenLine();
                }

                var encoded = WebUtility.HtmlEncode(part);
                html.Append(kind is null ? encoded : $"<span class=\"py-{kind}\">{encoded}</span>");
            }
        }

        return new(html.Append("</span>").ToString());

        void OpenLine()
        {
            line++;
            html.Append("<span data-line");
            if (line == highlightedLine)
            {
                html.Append(" data-kind=\"bad\"");
            }

            html.Append("><i data-number=\"").Append(line).Append("\"></i>");
        }
    }

    private static IEnumerable<(string Text, string? Kind)> Tokenize(string code)
    {
        var end = 0;
        foreach (Match token in TokenRegex().Matches(code))
        {
            yield return (code[end..token.Index], null);
            yield return (token.Value, Kinds.First(kind => token.Groups[kind].Success));
            end = token.Index + token.Length;
        }

        yield return (code[end..], null);
    }

    // An unclosed string ends at the end of its line or of the text, so no input causes backtracking.
    [GeneratedRegex(
        """
        (?<comment>\#.*|^[ \t]*@[\w.]+)
        |(?<string>(?:\b[rRbBfF]{1,2})?(?:"{3}[\s\S]*?(?:"{3}|\z)|'{3}[\s\S]*?(?:'{3}|\z)
            |"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?))
        |(?<name>(?<=\b(?:def|class)[ ])\w+)
        |(?<keyword>\b(?:False|None|True|and|as|assert|async|await|break|class|continue|def|del|elif|else|except
            |finally|for|from|global|if|import|in|is|lambda|nonlocal|not|or|pass|raise|return|try|while|with|yield)\b)
        |(?<number>\b\d[\w.]*)
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000)]
    private static partial Regex TokenRegex();
}
