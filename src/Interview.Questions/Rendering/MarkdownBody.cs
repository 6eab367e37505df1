using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Extensions.TaskLists;
using Markdig.Renderers;
using Markdig.Renderers.Html.Inlines;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>A parsed Markdown document. All of the bank's text is rendered through this class.</summary>
/// <remarks>
/// Raw HTML is escaped, custom attributes aren't supported, and <see cref="MarkdownSanitizer"/> cleans the tree before
/// rendering.
/// </remarks>
internal sealed class MarkdownBody
{
    /// <summary>The top heading level for text embedded in a page with its own title and sections.</summary>
    internal const int WithinPage = 3;

    /// <summary>The top heading level for text that makes up a whole page.</summary>
    internal const int WholePage = 2;

    private static readonly MarkdownPipeline Pipeline = NewPipeline();

    private readonly int _linesBefore;
    private readonly HtmlRenderer _renderer;

    private MarkdownBody(MarkdownDocument document, int linesBefore)
    {
        _linesBefore = linesBefore;
        _renderer = new HtmlRenderer(TextWriter.Null);
        Pipeline.Setup(_renderer);
        _renderer.ObjectRenderers.Replace<HtmlTableRenderer>(new ScrollingTable());
        _renderer.ObjectRenderers.Replace<HtmlTaskListRenderer>(new TaskMark());
        _renderer.ObjectRenderers.InsertBefore<LiteralInlineRenderer>(new ExplainedTerm());
        _renderer.ObjectRenderers.InsertBefore<LiteralInlineRenderer>(new ScriptRenderer());
        Blocks = [.. document];
    }

    /// <summary>The blocks of the text in order.</summary>
    public List<Block> Blocks { get; }

    /// <summary>The line of the file on which the first block begins, or 1 if there are no blocks.</summary>
    public int FirstLine => Blocks.Count > 0 ? LineOf(Blocks[0]) : 1;

    /// <summary>The errors in the text, with file line numbers.</summary>
    public List<TextFault> Faults { get; } = [];

    /// <summary>The links to validate, with file line numbers.</summary>
    public List<LinkUse> Links { get; } = [];

    /// <summary>Parses Markdown. Text that exceeds the limits yields no blocks and one error.</summary>
    /// <param name="linesBefore">How many lines of the file come before it.</param>
    /// <param name="topHeading">The level of <c>##</c>, and also of <c>#</c>, since the page has the title.</param>
    /// <param name="transform">Changes the syntax tree before it's sanitized.</param>
    internal static MarkdownBody Parse(
        string text, int linesBefore, int topHeading, Action<MarkdownDocument>? transform = null)
    {
        if (TextLimits.CheckMarkdown(text) is { } excess)
        {
            return Refused(excess, linesBefore);
        }

        try
        {
            var document = Markdown.Parse(text, Pipeline);
            transform?.Invoke(document);
            var body = new MarkdownBody(document, linesBefore);
            body.Clean(topHeading);
            return body;
        }
        catch (ArgumentException)
        {
            // The parser throws this at its own depth limit, without a position.
            return Refused(TextLimits.TooDeep(line: 1), linesBefore);
        }
    }

    /// <summary>The line of the file on which a part begins, from 1.</summary>
    internal int LineOf(MarkdownObject part) => part.Line + 1 + _linesBefore;

    /// <summary>Returns the URL and text of a paragraph that contains only a link, or null otherwise.</summary>
    internal static (string Address, string Words)? LoneLink(Block block)
    {
        if (block is not ParagraphBlock { Inline.FirstChild: LinkInline link })
        {
            return null;
        }

        if (link.IsImage || link.NextSibling is not null)
        {
            return null;
        }

        var address = link.GetDynamicUrl?.Invoke() ?? link.Url;
        return address is null ? null : (address, PlainText.Extract(link));
    }

    /// <summary>Renders blocks as block-level HTML.</summary>
    internal RichText Render(IReadOnlyList<Block> blocks)
    {
        var html = CaptureHtml(() =>
        {
            foreach (var block in blocks)
            {
                _renderer.Render(block);
            }
        });
        return new RichText(html, PlainText.Extract(blocks));
    }

    /// <summary>Renders a single paragraph without its <c>p</c>, so that it fits into a label.</summary>
    internal RichText RenderInline(IReadOnlyList<Block> blocks)
    {
        if (blocks is not [ParagraphBlock { Inline: { } words }])
        {
            return Render(blocks);
        }

        var html = CaptureHtml(() => _renderer.WriteChildren(words));
        var plain = PlainText.Extract(words).Trim();

        // The bank has thousands of labels without any markup, and one string is enough for each.
        return new RichText(html, plain == html ? html : plain);
    }

    private static MarkdownPipeline NewPipeline()
    {
        var builder = new MarkdownPipelineBuilder()
            .UsePipeTables()
            .UseTaskLists()
            .DisableHtml()
            .UsePreciseSourceLocation();
        builder.InlineParsers.Add(new ScriptParser());
        builder.InlineParsers.Insert(0, new MultiplicationParser());
        return builder.Build();
    }

    private static MarkdownBody Refused(TextFault fault, int linesBefore)
    {
        var body = new MarkdownBody([], linesBefore);
        body.Faults.Add(fault with { Line = fault.Line + linesBefore });
        return body;
    }

    private void Clean(int topHeading)
    {
        var sanitizer = new MarkdownSanitizer(topHeading);
        foreach (var block in Blocks)
        {
            sanitizer.Clean(block);
        }

        Faults.AddRange(sanitizer.Faults.Select(fault => fault with { Line = fault.Line + _linesBefore }));
        Links.AddRange(sanitizer.Links.Select(link => link with { Line = link.Line + _linesBefore }));
    }

    private string CaptureHtml(Action render)
    {
        using var writer = new StringWriter();
        _renderer.Writer = writer;
        render();
        _renderer.Writer = TextWriter.Null;
        return writer.ToString().Trim();
    }
}
