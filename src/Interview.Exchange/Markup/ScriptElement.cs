using AngleSharp.Dom;
using Interview.Questions;

namespace Interview.Exchange.Markup;

/// <summary>Converts superscripts and subscripts to Markdown if possible, or else to plain text.</summary>
internal static class ScriptElement
{
    // Marks an element that's already converted to plain text.
    private const string Written = "data-written";

    /// <summary>Prepares an element for Markdown delimiters, or converts it to plain text.</summary>
    public static void Adapt(IElement element)
    {
        var text = element.TextContent.Trim();
        var isRaised = element.LocalName == "sup";
        var letters = text.AsSpan().ContainsAny("+-−=/")
            ? string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)))
            : text;
        var lacksUnicodeForm = ToPlainText(element) is ['^' or '_', ..];
        var needsMark = lacksUnicodeForm && element.Closest("code, pre, kbd, samp, tt") is null;
        if (needsMark && ScriptText.Fits(isRaised, Before(element), letters, After(element)))
        {
            element.TextContent = letters;
        }
        else
        {
            Write(element);
        }
    }

    /// <summary>Converts all superscripts and subscripts to plain text, and returns whether any changed.</summary>
    public static bool Release(IElement body)
    {
        var marked = body.QuerySelectorAll("sup, sub").Where(element => Marked(element) is not null).ToList();
        foreach (var element in marked)
        {
            Write(element);
        }

        return marked.Count > 0;
    }

    /// <summary>Returns the element's text in delimiters, or null if it's written as plain text.</summary>
    public static string? Marked(IElement element)
    {
        if (element.Children.Length > 0 || element.HasAttribute(Written))
        {
            return null;
        }

        var mark = element.LocalName == "sup" ? '^' : '~';
        return $"{mark}{element.TextContent}{mark}";
    }

    private static string ToPlainText(IElement element) => element.LocalName == "sup"
        ? ScriptText.Raised(element.TextContent)
        : ScriptText.Lowered(element.TextContent);

    private static void Write(IElement element)
    {
        element.TextContent = ToPlainText(element);
        element.SetAttribute(Written, "");
    }

    private static char Before(IElement element) =>
        FindAdjacentText(element, node => node.PreviousSibling).LastOrDefault(' ');

    private static char After(IElement element) =>
        FindAdjacentText(element, node => node.NextSibling).FirstOrDefault(' ');

    // Returns the nearest text on the same line in one direction, or an empty string if there is none.
    private static string FindAdjacentText(INode node, Func<INode, INode?> next)
    {
        while (true)
        {
            while (next(node) is { } sibling)
            {
                node = sibling;
                var text = node is IText or IElement ? node.TextContent : "";
                if (text.Length > 0 || node is IElement { LocalName: "br" or "img" })
                {
                    return text;
                }
            }

            if (node.Parent is not IElement { LocalName: "span" or "font" or "b" or "strong" or "i" or "em" } parent)
            {
                return "";
            }

            node = parent;
        }
    }
}
