using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Writes the blocks of an HTML tree as Markdown: a paragraph is one line, lists begin with * or 1).</summary>
/// <remarks>
/// Options and steps of a question are lists with - and 1., so a list of the prompt never runs into them.
/// </remarks>
internal sealed class MarkdownWriter
{
    private const string Blank = "\n\n";

    private readonly InlineWriter _inline;

    private MarkdownWriter(Marks marks)
    {
        _inline = new InlineWriter(marks);
    }

    /// <summary>The Markdown of everything in an element.</summary>
    /// <param name="marks">The inline formatting to keep.</param>
    public static string Write(IElement body, Marks marks) =>
        string.Join(Blank, new MarkdownWriter(marks).WriteBlocks(body)).TrimStart();

    private List<string> WriteBlocks(INode parent)
    {
        var blocks = new List<string>();
        var inlineNodes = new List<INode>();
        foreach (var node in parent.ChildNodes)
        {
            if (node is IElement element && FindBlockWriter(element) is { } write)
            {
                EndParagraph();
                blocks.AddRange(write());
            }
            else
            {
                inlineNodes.Add(node);
            }
        }

        EndParagraph();
        return blocks;

        void EndParagraph()
        {
            if (_inline.WriteParagraph(inlineNodes) is { Length: > 0 } paragraph)
            {
                blocks.Add(paragraph);
            }

            inlineNodes.Clear();
        }
    }

    private Func<IEnumerable<string>>? FindBlockWriter(IElement element) => element.LocalName switch
    {
        "ul" => () => WriteList(element, _ => "* "),
        "ol" => () => WriteList(element, index => $"{index}) "),
        "blockquote" => () => WriteQuote(element),
        "pre" => () => WriteCode(element),
        "table" => () => WriteTable(element),
        "hr" => () => ["***"],
        "h1" or "h2" or "h3" or "h4" or "h5" or "h6" => () => WriteHeading(element),
        _ when IsContainer(element) => () => WriteBlocks(element),
        _ => null,
    };

    private bool IsContainer(IElement element) =>
        element.LocalName == "p" || element.Children.Any(child => FindBlockWriter(child) is not null) || IsBox(element);

    private static bool IsBox(IElement element) => element.LocalName is
        "div" or "section" or "article" or "main" or "header" or "footer" or "figure" or "figcaption" or "address"
        or "dl" or "dt" or "dd" or "center" or "details" or "summary" or "fieldset" or "form" or "nav" or "aside"
        or "option";

    // A real heading would end the question's prompt, so write it as bold text.
    private IEnumerable<string> WriteHeading(IElement element)
    {
        var words = _inline.WriteParagraph([element]).TrimStart();
        return words.Length == 0 ? [] : [InlineWriter.Strong(words)];
    }

    private IEnumerable<string> WriteList(IElement list, Func<int, string> mark)
    {
        var items = list.Children.Select(WriteBlocks)
            .Where(blocks => blocks.Count > 0)
            .Select((blocks, index) => Indented(mark(index + 1), string.Join(Blank, blocks)))
            .ToList();
        return items.Count == 0 ? [] : [string.Join('\n', items)];
    }

    /// <summary>Prefixes text with a list marker and indents later lines, by default to the marker's width.</summary>
    public static string Indented(string mark, string text, int? indent = null)
    {
        var padding = new string(' ', indent ?? mark.Length);
        return mark + string.Join('\n', text.Split('\n').Select((line, index) =>
            index == 0 || line.Length == 0 ? line : padding + line));
    }

    /// <summary>A text as a block quote.</summary>
    public static string Quoted(string text) =>
        string.Join('\n', text.Split('\n').Select(line => line.Length > 0 ? $"> {line}" : ">"));

    private IEnumerable<string> WriteQuote(IElement element)
    {
        var blocks = WriteBlocks(element);
        return blocks.Count == 0 ? [] : [Quoted(string.Join(Blank, blocks))];
    }

    private static IEnumerable<string> WriteCode(IElement element)
    {
        var text = string.Concat(Escaping.ReadableCode(CodeText.Extract(element))).TrimEnd();
        if (text.Length == 0)
        {
            return [];
        }

        const string Language = "language-";
        var name = element.QuerySelector("code")?.ClassList
            .FirstOrDefault(name => name.StartsWith(Language, StringComparison.Ordinal))?[Language.Length..];
        var fence = Escaping.Fence(text, minLength: 3);
        var language = name is not null && name.All(char.IsLetterOrDigit) ? name : "";
        return [$"{fence}{language}\n{text}\n{fence}"];
    }

    private IEnumerable<string> WriteTable(IElement table)
    {
        var rows = TableWriter.Write(table, _inline.WriteCell);
        return rows.Length == 0 ? [] : [rows];
    }
}
