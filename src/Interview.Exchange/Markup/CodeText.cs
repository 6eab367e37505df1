using System.Text;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Extracts text from HTML code blocks, where many editors use elements as line breaks.</summary>
internal static class CodeText
{
    /// <summary>The text of an element with its line ends.</summary>
    public static string Extract(IElement code)
    {
        var text = new StringBuilder();
        Write(code, text);
        return text.ToString();
    }

    private static void Write(INode parent, StringBuilder text)
    {
        foreach (var node in parent.ChildNodes)
        {
            if (node is IText words)
            {
                text.Append(words.Data);
            }
            else if (node is IElement { LocalName: "br" })
            {
                text.Append('\n');
            }
            else
            {
                EndLine(node, text);
                Write(node, text);
                EndLine(node, text);
            }
        }
    }

    private static void EndLine(INode node, StringBuilder text)
    {
        if (node is IElement { LocalName: "div" or "p" or "li" } && text.Length > 0 && text[^1] != '\n')
        {
            text.Append('\n');
        }
    }
}
