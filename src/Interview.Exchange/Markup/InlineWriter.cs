using System.Text;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Writes inline Markdown: text, emphasis, code, and links.</summary>
internal sealed class InlineWriter(Marks marks)
{
    /// <summary>A nonbreaking space, which HTML and Markdown preserve. Editors indent with it.</summary>
    public const char NonBreakingSpace = '\u00A0';

    private const char EnSpace = '\u2002';
    private const char EmSpace = '\u2003';
    private const string Break = "\\\n";

    /// <summary>Writes nodes as a paragraph, which is empty if they have no content.</summary>
    public string WriteParagraph(IEnumerable<INode> nodes)
    {
        var lines = CollapseSpaces(string.Concat(nodes.Select(Write))).Split(Break)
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

    private static string Words(string line) => CollapseSpaces(line.Replace(NonBreakingSpace, ' ')).Trim();

    private static char NormalizeSpace(char letter)
    {
        if (letter is NonBreakingSpace or EnSpace or EmSpace)
        {
            return NonBreakingSpace;
        }

        return char.IsWhiteSpace(letter) ? ' ' : letter;
    }

    private static string CollapseSpaces(string text)
    {
        var collapsed = new StringBuilder();
        foreach (var letter in text)
        {
            if (letter != ' ' || collapsed.Length == 0 || collapsed[^1] != ' ')
            {
                collapsed.Append(letter);
            }
        }

        return collapsed.ToString();
    }

    private string Write(INode node) => node switch
    {
        IText text => Escaping.EscapeWords(string.Concat(Escaping.ReadableCode(text.Data).Select(NormalizeSpace))),
        IElement element => Write(element),
        _ => "",
    };

    private string Write(IElement element) => element.LocalName switch
    {
        "br" => Break,
        "img" when !element.HasChildNodes => WriteImage(element),
        "b" or "strong" when marks == Marks.All => WriteEmphasis(element, Emphasis.Bold),
        "i" or "em" when marks == Marks.All => WriteEmphasis(element, Emphasis.Italics),
        "sup" or "sub" when ScriptElement.Marked(element) is { } letters => letters,
        "code" or "kbd" or "samp" or "tt" when marks != Marks.None => WriteCode(CodeText.Extract(element)),
        "a" when marks != Marks.None && element.GetAttribute("href") is { Length: > 0 } address =>
            WriteLink(element, address),
        _ => WriteInner(element),
    };

    private string WriteInner(IElement element) => string.Concat(element.ChildNodes.Select(Write));

    // Emphasis can't start or end with a space, or span a line break.
    private string WriteEmphasis(IElement element, Func<string, string> mark) =>
        string.Join(Break, WriteInner(element).Split(Break).Select(line => EmphasizeLine(line, mark)));

    private static string EmphasizeLine(string line, Func<string, string> mark)
    {
        var words = line.Trim();
        if (words.Length == 0)
        {
            return line;
        }

        var leadingSpace = line[..^line.TrimStart().Length];
        var trailingSpace = line[line.TrimEnd().Length..];
        return leadingSpace + mark(words) + trailingSpace;
    }

    private static string WriteCode(string text)
    {
        var words = CollapseSpaces(string.Concat(Escaping.Readable(text))).Trim();
        var fence = Escaping.Fence(words, minLength: 1);
        var padding = words.StartsWith('`') || words.EndsWith('`') ? " " : "";
        return words.Length == 0 ? "" : $"{fence}{padding}{words}{padding}{fence}";
    }

    private string WriteLink(IElement element, string address)
    {
        var words = WriteInner(element).Trim();
        var path = Escaping.EscapeAddress(address);
        var target = path.AsSpan().ContainsAny('(', ')') ? $"<{path}>" : path;

        // A closing bracket would end the link text, so it's escaped, unless it may belong to code or an image.
        var hasOwnBrackets = words.Contains('`', StringComparison.Ordinal)
            || words.Contains("](", StringComparison.Ordinal);
        var shown = hasOwnBrackets ? words : words.Replace("]", "\\]", StringComparison.Ordinal);
        return words.Length == 0 ? words : $"[{shown}]({target})";
    }

    private static string WriteImage(IElement element)
    {
        var words = Escaping.EscapeWords(string.Concat(Escaping.Readable(element.GetAttribute("alt") ?? "")).Trim());
        return $"![{words.Replace("]", "\\]", StringComparison.Ordinal)}]({element.GetAttribute("src")})";
    }
}
