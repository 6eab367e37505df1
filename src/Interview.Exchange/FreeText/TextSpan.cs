using Interview.Exchange.Prompts;

namespace Interview.Exchange.FreeText;

/// <summary>A line of free text, or the part of one that has its own label.</summary>
/// <param name="line">The line's number, from 1.</param>
/// <param name="source">The text as it was typed.</param>
internal sealed class TextSpan(int line, string source)
{
    private const int MaxTitleWords = 8;

    private bool? _asks;

    public int Line => line;

    public string Source { get; } = source;

    /// <summary>The text without its number, letter, or label.</summary>
    public string Text { get; set; } = source;

    public SpanKind Kind { get; set; }

    /// <summary>What the span became. One that no rule claims stays unused, and is reported.</summary>
    public TextRole Role { get; set; }

    public TextStyle Style { get; set; }

    /// <summary>The number of a question or a list item, or the position of an option's letter, from 1.</summary>
    public int? Number { get; set; }

    public bool FollowsBlankLine { get; set; }

    /// <summary>Whether it's inside a <c>details</c> element.</summary>
    public bool IsFolded { get; set; }

    /// <summary>Whether it starts with "Q" or "Question".</summary>
    public bool IsLabeled { get; set; }

    public bool IsPlain => Kind == SpanKind.Text && Style.Marker == Marker.None;

    public bool IsMarked => Kind == SpanKind.Text && Style.Marker != Marker.None;

    public bool IsHeading => Kind == SpanKind.Text && Style.Marker == Marker.Heading;

    public bool IsListItem => Kind == SpanKind.Text && Style.Marker is Marker.Number or Marker.Bullet;

    public bool StartsOptions => Kind == SpanKind.Task || (Kind == SpanKind.Option && Number == 1);

    public bool Asks => _asks ??= Kind == SpanKind.Text && (IsLabeled || PromptSyntax.Asks(Text));

    public bool EndsWithQuestionMark => Kind == SpanKind.Text && Text.AsSpan().TrimEnd("*_ ") is [.., '?' or '？'];

    /// <summary>Whether it reads as a name, and not as a sentence.</summary>
    public bool IsName => Kind == SpanKind.Text
        && Text is [.., not ('.' or ',' or ';' or '!')]
        && Text.AsSpan().Count(' ') < MaxTitleWords
        && !PromptSyntax.Asks(Text);
}

/// <summary>What a span's own syntax says, before its neighbors are considered.</summary>
internal enum SpanKind
{
    Text,
    Code,

    /// <summary>An option with a letter.</summary>
    Option,

    /// <summary>An option with a checkbox.</summary>
    Task,
    Answer,

    /// <summary>A sentence such as "The answer is B", which is a key only below options.</summary>
    KeySentence,
    Explanation,

    /// <summary>The label of follow-ups, red flags, or a rubric.</summary>
    Notes,

    /// <summary>A detail that questions have no place for, such as "Score: 5".</summary>
    Detail,
    Rule,
    SummaryEnd,
    FoldEnd,
    PageLink,
}

internal enum TextRole
{
    Unused,
    Syntax,
    Topic,
    Prompt,
    Option,
    Key,
    Explanation,
}
