using System.Text;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Writes inline Markdown: text, emphasis, code, and links.</summary>
internal sealed class InlineWriter(Marks marks)
{
    /// <summary>A nonbreaking space, which HTML and Markdown preserve. Editors indent with it.</summary>
    public const char NonBreakingSpace = '\u00A0';

    private const string Break = "\\\n";

    /// <summary>Writes nodes as a paragraph, which is empty if they have no content.</summary>
    public string WriteParagraph(IEnumerable<INode> nodes)
    {
        var lines = Tidy(string.Concat(nodes.Select(Write))).Split(Break)
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .Select(line => Indent(line) + Escaping.EscapeLineStart(Emphasis.Write(Words(line))));
        return string.Join(Break, lines);
    }

    /// <summary>A cell of a table, in one line.</summary>
    public string WriteCell(IElement cell) => Words(OneLine(WriteParagraph([cell])));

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
        return width > 1 ? new string(NonBreakingSpace, width) : "";
    }

    private static string Words(string line) => Tidy(line.Replace(NonBreakingSpace, ' ')).Trim();

    private static char Blank(char letter)
    {
        if (letter is NonBreakingSpace or '\u2002' or '\u2003')
        {
            return NonBreakingSpace;
        }

        return char.IsWhiteSpace(letter) ? ' ' : letter;
    }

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
        IText text => Escaping.EscapeWords(string.Concat(Escaping.ReadableCode(text.Data).Select(Blank))),
        IElement element => Write(element),
        _ => "",
    };

    private string Write(IElement element) => element.LocalName switch
    {
        "br" => Break,
        "img" when !element.HasChildNodes => WriteImage(element),
        "b" or "strong" when marks == Marks.All => Marked(element, Emphasis.Bold),
        "i" or "em" when marks == Marks.All => Marked(element, Emphasis.Italics),
        "sup" or "sub" when ScriptElement.Marked(element) is { } letters => letters,
        "code" or "kbd" or "samp" or "tt" when marks != Marks.None => WriteCode(CodeText.Extract(element)),
        "a" when marks != Marks.None && element.GetAttribute("href") is { Length: > 0 } address =>
            WriteLink(element, address),
        _ => WriteInner(element),
    };

    private string WriteInner(IElement element) => string.Concat(element.ChildNodes.Select(Write));

    // Emphasis can't start or end with a space, or span a line break.
    private string Marked(IElement element, Func<string, string> mark) =>
        string.Join(Break, WriteInner(element).Split(Break).Select(line =>
        {
            var words = line.Trim();
            return words.Length == 0
                ? line
                : $"{line[..^line.TrimStart().Length]}{mark(words)}{line[line.TrimEnd().Length..]}";
        }));

    private static string WriteCode(string text)
    {
        var words = Tidy(string.Concat(Escaping.Readable(text))).Trim();
        var fence = Escaping.Fence(words, minLength: 1);
        var room = words.StartsWith('`') || words.EndsWith('`') ? " " : "";
        return words.Length == 0 ? "" : $"{fence}{room}{words}{room}{fence}";
    }

    private string WriteLink(IElement element, string address)
    {
        var words = WriteInner(element).Trim();
        var path = Escaping.EscapeAddress(address);
        var target = path.AsSpan().ContainsAny('(', ')') ? $"<{path}>" : path;

        // A bracket would end the words; code and images have brackets of their own.
        var hasOwn = words.Contains('`', StringComparison.Ordinal) || words.Contains("](", StringComparison.Ordinal);
        var shown = hasOwn ? words : words.Replace("]", "\\]", StringComparison.Ordinal);
        return words.Length == 0 ? words : $"[{shown}]({target})";
    }

    private static string WriteImage(IElement element)
    {
        var words = Escaping.EscapeWords(string.Concat(Escaping.Readable(element.GetAttribute("alt") ?? "")).Trim());
        return $"![{words.Replace("]", "\\]", StringComparison.Ordinal)}]({element.GetAttribute("src")})";
    }
}
