using System.Text.RegularExpressions;
using Interview.Exchange.Markup;
using Interview.Exchange.Prompts;
using Markdig;
using Markdig.Parsers;
using Markdig.Syntax;

namespace Interview.Exchange.FreeText;

/// <summary>Cuts free text into spans. In Markdown, Markdig's tree says which lines are code and headings.</summary>
internal sealed class SpanParser(bool isMarkdown)
{
    private const int MaxSpans = 2_000_000;

    private static readonly MarkdownPipeline Pipeline = CreatePipeline();

    private readonly List<TextSpan> _spans = [];
    private readonly HashSet<int> _codeLines = [];
    private readonly Dictionary<int, int> _headingLevels = [];
    private int _line;
    private bool _followsBlankLine = true;
    private bool _startsSummary;
    private bool _isFolded;

    public static List<TextSpan> Parse(string text, bool isMarkdown)
    {
        var parser = new SpanParser(isMarkdown);
        if (isMarkdown)
        {
            parser.FindBlocks(text);
        }

        foreach (var line in text.AsSpan().Split('\n'))
        {
            parser.AddLine(text[line]);
        }

        // A table of contents repeats the questions.
        var headings = parser._spans.Where(span => span.IsHeading).Select(span => span.Text)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var entry in parser._spans.Where(span => span.IsListItem && span.Asks && headings.Contains(span.Text)))
        {
            entry.Kind = SpanKind.PageLink;
        }

        return SplitOptionLines(parser._spans);
    }

    private static MarkdownPipeline CreatePipeline()
    {
        // People indent options, and put rules and tags right next to text, without meaning these constructs.
        var builder = new MarkdownPipelineBuilder();
        builder.InlineParsers.Clear();
        builder.BlockParsers.TryRemove<HtmlBlockParser>();
        builder.BlockParsers.TryRemove<IndentedCodeBlockParser>();
        builder.BlockParsers.Find<ParagraphBlockParser>()!.ParseSetextHeadings = false;
        return builder.Build();
    }

    /// <summary>Splits "A. Lease  B. Mutex" in two, unless the next option has the letter B.</summary>
    private static List<TextSpan> SplitOptionLines(List<TextSpan> spans)
    {
        var result = new List<TextSpan>(spans.Count);
        foreach (var (index, whole) in spans.Index())
        {
            var span = whole;
            var nextLetter = spans.ElementAtOrDefault(index + 1) is { Kind: SpanKind.Option } next ? next.Number : null;
            // Where the option above has a line to itself, "C. Edsger D. Dijkstra" may be one option, too.
            var followsWholeLine = span.Number > 1 && index > 0 && result[^1] == spans[index - 1];
            while (!followsWholeLine && FindNextOption(span, nextLetter) is { } start)
            {
                var first = new TextSpan(span.Line, span.Source[..start]) { FollowsBlankLine = span.FollowsBlankLine };
                result.Add(SpanClassifier.Classify(first));
                span = SpanClassifier.Classify(new TextSpan(span.Line, span.Source[start..]));
            }

            result.Add(span);
        }

        return result;
    }

    private static int? FindNextOption(TextSpan span, int? nextLetter)
    {
        var wanted = span.Number + 1;
        if (span.Kind != SpanKind.Option || wanted == nextLetter || !TextSyntax.InnerOption.IsMatch(span.Text))
        {
            return null;
        }

        return TextSyntax.InnerOption.Matches(PromptSyntax.MaskExhibits(span.Source))
            .FirstOrDefault(match => char.ToUpperInvariant(match.Groups["letter"].Value[0]) - 'A' + 1 == wanted)?.Index;
    }

    private void FindBlocks(string text)
    {
        var document = ForeignMarkdown.GuardDepth(() => Markdig.Markdown.Parse(text, Pipeline));
        foreach (var block in document.Descendants<LeafBlock>())
        {
            if (block is HeadingBlock heading)
            {
                _headingLevels[heading.Line] = heading.Level;
            }
            else if (block is FencedCodeBlock code)
            {
                var fenceCount = code.ClosingFencedCharCount > 0 ? 2 : 1;
                _codeLines.UnionWith(Enumerable.Range(code.Line, code.Lines.Count + fenceCount));
            }
        }
    }

    private void AddLine(string line)
    {
        var index = _line;
        _line++;
        if (_codeLines.Contains(index))
        {
            Add(new TextSpan(_line, line) { Kind = SpanKind.Code });
        }
        else if (string.IsNullOrWhiteSpace(line))
        {
            _followsBlankLine = true;
        }
        else
        {
            var isHeading = _headingLevels.TryGetValue(index, out var level);
            AddBetweenFoldTags(line, isHeading ? new TextStyle(Marker.Heading, level) : default);
        }
    }

    private void AddBetweenFoldTags(string line, TextStyle style)
    {
        var start = 0;
        // In the middle of a sentence, a tag is what the question is about.
        if (isMarkdown && line.AsSpan().Trim() is ['<', ..] or [.., '>'])
        {
            foreach (Match tag in TextSyntax.FoldTag.Matches(PromptSyntax.MaskExhibits(line)))
            {
                AddText(line[start..tag.Index], start == 0 ? style : default);
                AddFoldTag(tag.Groups["tag"].Value.ToLowerInvariant());
                start = tag.Index + tag.Length;
            }
        }

        AddText(line[start..], start == 0 ? style : default);
    }

    private void AddFoldTag(string name)
    {
        _startsSummary = name == "summary";
        _isFolded = name != "/details";
        if (name is "/summary" or "/details")
        {
            Add(new TextSpan(_line, "") { Kind = _isFolded ? SpanKind.SummaryEnd : SpanKind.FoldEnd });
        }
    }

    private void AddText(string text, TextStyle style)
    {
        if (string.IsNullOrWhiteSpace(text)
            || (TextSyntax.Layout.IsMatch(text.Trim()) && (isMarkdown || !text.Contains('<'))))
        {
            return;
        }

        if (_startsSummary)
        {
            // The tag that opens bold text went with the summary's own.
            text = text.Contains("<b>", StringComparison.Ordinal)
                ? text
                : text.Replace("</b>", "", StringComparison.Ordinal);
            style = new TextStyle(Marker.Summary);
            _startsSummary = false;
        }

        var span = SpanClassifier.Classify(new TextSpan(_line, text), style);
        var label = span.Kind == SpanKind.Text ? FindAnswerInLine(text, span.Text) : null;
        if (label is null)
        {
            Add(span);
            return;
        }

        Add(SpanClassifier.Classify(new TextSpan(_line, text[..label.Value.Index]), style));
        Add(SpanClassifier.Classify(new TextSpan(_line, label.Value.Answer)));
    }

    private static (int Index, string Answer)? FindAnswerInLine(string line, string text)
    {
        if (text.Contains("Answer:", StringComparison.Ordinal)
            && TextSyntax.InnerAnswer.Match(PromptSyntax.MaskExhibits(line)).Groups["label"] is { Success: true } label
            && line[..label.Index].Any(char.IsLetter))
        {
            return (label.Index, line[label.Index..]);
        }

        if (!TextSyntax.TruthValue.IsMatch(text))
        {
            return null;
        }

        var groups = TextSyntax.TruthValue.Match(text).Groups;
        var index = line.LastIndexOf(groups["label"].Value, StringComparison.Ordinal);
        var isTrue = groups["key"].Value.StartsWith("t", StringComparison.OrdinalIgnoreCase);
        return index < 0 ? null : (index, $"Answer: {isTrue}");
    }

    private void Add(TextSpan span)
    {
        if (_spans.Count == MaxSpans)
        {
            throw new UnreadableException($"The file has more than {MaxSpans:N0} lines of text.", _line);
        }

        span.FollowsBlankLine = _followsBlankLine;
        span.IsFolded = _isFolded;
        _followsBlankLine = false;
        _spans.Add(span);
    }
}
