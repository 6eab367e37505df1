using System.Globalization;

namespace Interview.Exchange.MarkdownLists;

/// <summary>A line that might start a question.</summary>
/// <param name="Style">Its markup, such as <c>##</c>, <c>1.</c>, or <see cref="Summary"/>.</param>
/// <param name="Text">Its text, without that markup and without its number.</param>
/// <param name="Number">Its number as written, or empty.</param>
public sealed record ListMarker(string Style, string Text, string Number)
{
    internal const string Summary = "<summary>";

    private const string QuestionLabel = "Question:";
    private const int MaxTitleWords = 8;

    /// <summary>Whether any of its line is bold, or was meant to be.</summary>
    public bool HasBold { get; private init; }

    public bool IsHeading => Style[0] == '#';

    public bool IsListItem => Style is "-" or "1.";

    /// <summary>Whether it starts with "Q" or "Question".</summary>
    public bool IsLabeled => Number is ['Q' or 'q', ..];

    public int? Position =>
        int.TryParse(string.Concat(Number.Where(char.IsDigit)), CultureInfo.InvariantCulture, out var n) ? n : null;

    public bool LooksLikeQuestion =>
        IsLabeled
        || ListSyntax.AsksRegex().IsMatch(Text)
        || (ListSyntax.TrueOrFalseRegex().IsMatch(Text) && !LooksLikeTitle)
        || ListSyntax.KeyedStatementRegex().IsMatch(Text);

    /// <summary>Whether it's styled as a heading and has no question mark, so the question may be below it.</summary>
    public bool CanIntroducePrompt => (IsHeading || Style == "**") && !Text.AsSpan().ContainsAny('?', '？');

    /// <summary>Whether it reads as a name, which the prompt can do without.</summary>
    public bool LooksLikeTitle =>
        Text is [.., not ('.' or ':' or ',')]
        && !ListSyntax.TrailingKeyRegex().IsMatch(Text)
        && Text.AsSpan().Count(' ') < MaxTitleWords
        && !ListSyntax.AsksRegex().IsMatch(Text);

    /// <summary>What people call its style, as in "each numbered line".</summary>
    public string StyleName => Style switch
    {
        "1." => "numbered line",
        "-" => "bullet",
        "**" => "bold line",
        "Q:" => "line with \"Q:\"",
        Summary => Summary,
        _ => $"\"{Style}\" heading",
    };

    public static ListMarker? Parse(string line)
    {
        if (line.Length == 0 || ListSyntax.NavigationRegex().IsMatch(line) || IsPartOfQuestion(line))
        {
            return null;
        }

        if (ListSyntax.HeadingRegex().Match(line) is { Success: true } heading)
        {
            return Create(heading.Groups["level"].Value, heading.Groups["number"].Value + heading.Groups["text"].Value);
        }

        if (ListSyntax.SummaryRegex().Match(line) is { Success: true } summary)
        {
            return Create(Summary, summary.Groups["text"].Value);
        }

        if (ListSyntax.BrokenBoldRegex().IsMatch(line))
        {
            return Create("**", ListSyntax.BrokenBoldRegex().Replace(line, "${number} ${text}"));
        }

        return line switch
        {
            ['*', '*', ..] => Create("**", line),
            ['*' or '_', 'Q', ':', ..] => Create("Q:", line.Trim(line[0], ' ')),
            ['-' or '*' or '+', var space, .. var text] when char.IsWhiteSpace(space) => Create("-", text),
            _ => ParseNumbered(line),
        };
    }

    private static bool IsPartOfQuestion(string line) =>
        ListQuestion.IsOption(line) || ListQuestion.IsLabel(line) || ListSyntax.NotesLabelRegex().IsMatch(line);

    private static ListMarker? ParseNumbered(string line)
    {
        if (!ListSyntax.NumberRegex().IsMatch(line))
        {
            return null;
        }

        return Create(char.IsDigit(line[0]) ? "1." : "Q:", line);
    }

    private static ListMarker Create(string style, string text)
    {
        var hasBold = style == "**" || text.Contains("**", StringComparison.Ordinal);
        text = ListSyntax.TightNumberRegex().Replace(RemoveBold(RemoveUnpairedBold(text.Trim())), "${number} ${word}");
        var number = ListSyntax.NumberRegex().Match(text);
        var rest = RemoveBold(text[number.Length..]);
        if (rest.StartsWith(QuestionLabel, StringComparison.Ordinal) && number.Success)
        {
            rest = rest[QuestionLabel.Length..].TrimStart();
        }

        return new ListMarker(style, RemoveUnpairedBold(rest), number.Value) { HasBold = hasBold };
    }

    private static string RemoveUnpairedBold(string text)
    {
        var isAtEdge = text is ['*', '*', not (>= 'a' and <= 'z'), ..] or [.., '?' or '.' or >= 'a', '*', '*'];
        var isUnpaired = isAtEdge && text.AsSpan().Count("**") == 1;
        return isUnpaired ? text.Replace("**", "", StringComparison.Ordinal).Trim() : text;
    }

    private static string RemoveBold(string text) => ListSyntax.BoldRegex().Replace(text, "${bold}${rest}");
}
