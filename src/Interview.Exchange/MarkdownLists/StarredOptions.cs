using System.Text.RegularExpressions;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Tells apart the stars in one question's options: a key's mark, italics, and text such as "char*".</summary>
internal sealed class StarredOptions(List<Match> options)
{
    /// <summary>Whether a star marks an option as correct. Italics that every option has mark none.</summary>
    public bool IsMarked(Match option) => StartsWithStar(option) && !options.TrueForAll(IsItalic);

    /// <summary>Whether an option is like "*b) 429*", and no other one suggests that the last star is text.</summary>
    public bool IsItalic(Match option) =>
        StartsWithStar(option)
        && EndsWithStar(option)
        && !options.Exists(other => !StartsWithStar(other) && EndsWithStar(other));

    /// <summary>Returns an option's first line without its closing star, which would give the answer away.</summary>
    public string GetText(Match option) =>
        IsItalic(option) ? option.Groups["text"].Value.TrimEnd().TrimEnd('*') : option.Groups["text"].Value;

    private static bool StartsWithStar(Match option) => option.Groups["mark"].Value == "*";

    /// <summary>A star after a space, as in "SELECT *", can't end italics.</summary>
    private static bool EndsWithStar(Match option)
    {
        var text = option.Groups["text"].Value.TrimEnd();
        return text is [.., not ' ', '*'] && text.AsSpan().Count('*') == 1;
    }
}
