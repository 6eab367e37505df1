using System.Text;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Writes inline Markdown: text, emphasis, code, and links.</summary>
internal sealed class InlineWriter(Marks marks)
{
    /// <summary>A nonbreaking space, which HTML and Markdown preserve. Editors indent with it.</summary>
    public const char HardBlank = '\u00A0';

    private const string Break = "\\\n";

    /// <summary>Writes nodes as a paragraph, which is empty if they have no content.</summary>
    public string Paragraph(IEnumerable<INode> nodes)
    {
        var lines = Tidy(string.Concat(nodes.Select(Write))).Split(Break)
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .Select(line => Indent(line) + Escaping.LineStart(Emphasis.Write(Words(line))));
        return string.Join(Break, lines);
    }

    /// <summary>A cell of a table, in one line.</summary>
    public string Cell(IElement cell) => Words(OneLine(Paragraph([cell])));

    /// <summary>Flattens and escapes text for a table cell.</summary>
    public static string OneLine(string text) => text
        .Replace(Break, " ", StringComparison.Ordinal)
        .Replace('\n', ' ')
        .Replace("|", "\\|", StringComparison.Ordinal);

    /// <summary>A text in bold.</summary>
    public static string Strong(string text) => text.StartsWith("**", StringComparison.Ordinal) ? text : $"**{text}**";

    // Indentation is significant in code, but a single space is probably a typo.
    private static string Indent(string line)
    {
        var width = line.AsSpan().TrimStart(' ').Length - line.AsSpan().TrimStart().Length;
        return width > 1 ? new string(HardBlank, width) : "";
    }

    private static string Words(string line) => Tidy(line.Replace(HardBlank, ' ')).Trim();

    private static char Blank(char letter) =>
        letter is HardBlank or '\u2002' or '\u2003' ? HardBlank : char.IsWhiteSpace(letter) ? ' ' : letter;

    private static string Tidy(string text)
    {
        var tidy = new StringBuilder();
        foreach (var letter in text)
        {
            if (letter != ' ' || tidy.Length == 0 || tidy[^1] != ' ')
            {
                tidy.Append(letter);
            }
        }

        return tidy.ToString();
    }

    private string Write(INode node) => node switch
    {
        IText text => Escaping.Words(string.Concat(Escaping.ReadableCode(text.Data).Select(Blank))),
        IElement element => Write(element),
        _ => "",
    };

    private string Write(IElement element) => element.LocalName switch
    {
        "br" => Break,
        "img" when !element.HasChildNodes => Image(element),
        "b" or "strong" when marks == Marks.All => Marked(element, Emphasis.Bold),
        "i" or "em" when marks == Marks.All => Marked(element, Emphasis.Italics),
        "sup" or "sub" when ScriptElement.Marked(element) is { } letters => letters,
        "code" or "kbd" or "samp" or "tt" when marks != Marks.None => Code(CodeText.Of(element)),
        "a" when marks != Marks.None && element.GetAttribute("href") is { Length: > 0 } address =>
            Link(element, address),
        _ => Inner(element),
    };

    private string Inner(IElement element) => string.Concat(element.ChildNodes.Select(Write));

    // Emphasis can't start or end with a space, or span a line break.
    private string Marked(IElement element, Func<string, string> mark) =>
        string.Join(Break, Inner(element).Split(Break).Select(line =>
        {
            var words = line.Trim();
            return words.Length == 0
                ? line
                : $"{line[..^line.TrimStart().Length]}{mark(words)}{line[line.TrimEnd().Length..]}";
        }));

    private static string Code(string text)
    {
        var words = Tidy(string.Concat(Escaping.Readable(text))).Trim();
        var fence = Escaping.Fence(words, least: 1);
        var room = words.StartsWith('`') || words.EndsWith('`') ? " " : "";
        return words.Length == 0 ? "" : $"{fence}{room}{words}{room}{fence}";
    }

    private string Link(IElement element, string address)
    {
        var words = Inner(element).Trim();
        var path = Escaping.Address(address);
        var target = path.AsSpan().ContainsAny('(', ')') ? $"<{path}>" : path;

        // A bracket would end the words; code and images have brackets of their own.
        var hasOwn = words.Contains('`', StringComparison.Ordinal) || words.Contains("](", StringComparison.Ordinal);
        var shown = hasOwn ? words : words.Replace("]", "\\]", StringComparison.Ordinal);
        return words.Length == 0 ? words : $"[{shown}]({target})";
    }

    private static string Image(IElement element)
    {
        var words = Escaping.Words(string.Concat(Escaping.Readable(element.GetAttribute("alt") ?? "")).Trim());
        return $"![{words.Replace("]", "\\]", StringComparison.Ordinal)}]({element.GetAttribute("src")})";
    }
}
