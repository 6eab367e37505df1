using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Renderers.Html;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Splits a guide into sections for its page.</summary>
internal static class GuidePassages
{
    private const string BoldStartTag = "<strong>";
    private const string BoldEndTag = "</strong>";

    /// <summary>Splits a valid guide into sections, adjusting its heading levels in place.</summary>
    public static ImmutableArray<GuidePassage> Extract(MarkdownBody body, bool hasShortAnswer, FaultList faults)
    {
        var headings = GuideHeadings.FindSections(body.Blocks).ToArray();
        foreach (var question in body.Blocks.OfType<HeadingBlock>().Except(headings))
        {
            question.Level = MarkdownBody.WholePage + 1;
            question.GetAttributes().Id = Anchors.FromHeading(PlainText.Extract([question]));
        }

        var passages = SplitOpening(body, [.. body.Blocks.TakeWhile(IsText)], hasShortAnswer, faults).ToList();
        foreach (var heading in headings)
        {
            var blocks = body.Blocks.SkipWhile(block => block != heading).Skip(1).TakeWhile(IsText).ToArray();
            passages.Add(ReadSection(body, heading, blocks, faults));
        }

        return [.. passages];

        bool IsText(Block block) => block is not HeadingBlock heading || !headings.Contains(heading);
    }

    private static GuidePassage ReadSection(MarkdownBody body, HeadingBlock heading, Block[] blocks, FaultList faults)
    {
        var name = PlainText.Extract([heading]);
        var hasLabels = name is GuideHeadings.PushBack or GuideHeadings.Numbers;
        var parts = hasLabels ? SplitWithLabels(body, blocks, faults) : DocumentParts.Split(body, blocks, faults);
        return new GuidePassage(name, GuideHeadings.GetFragment(name), parts)
        {
            FollowUps = [.. ListFollowUps(body, blocks, faults)],
        };
    }

    private static IEnumerable<GuidePassage> SplitOpening(
        MarkdownBody body, Block[] blocks, bool hasShortAnswer, FaultList faults)
    {
        (string Heading, Block[] Blocks)[] sections =
            hasShortAnswer ? [("The 30-second answer", blocks[..1]), ("An example", blocks[1..])] : [("", blocks)];
        return
            from section in sections
            where section.Blocks.Length > 0
            let parts = DocumentParts.Split(body, section.Blocks, faults)
            select new GuidePassage(section.Heading, Anchors.FromHeading(section.Heading), parts) { IsOpening = true };
    }

    private static IEnumerable<GuidePassage> ListFollowUps(MarkdownBody body, Block[] blocks, FaultList faults) =>
        from question in blocks.OfType<HeadingBlock>()
        let answers = blocks.SkipWhile(block => block != question).Skip(1).TakeWhile(block => block is not HeadingBlock)
        let heading = PlainText.Extract([question])
        select new GuidePassage(heading, Anchors.FromHeading(heading), SplitWithLabels(body, answers, faults));

    private static ImmutableArray<DocumentPart> SplitWithLabels(
        MarkdownBody body, IEnumerable<Block> blocks, FaultList faults)
    {
        var parts = new List<DocumentPart>();
        var pendingBlocks = new List<Block>();
        foreach (var block in blocks)
        {
            if (block is ListBlock list && RenderLabeledList(body, list) is { } labeled)
            {
                parts.AddRange(DocumentParts.Split(body, pendingBlocks, faults));
                parts.Add(labeled);
                pendingBlocks.Clear();
            }
            else
            {
                pendingBlocks.Add(block);
            }
        }

        return [.. parts, .. DocumentParts.Split(body, pendingBlocks, faults)];
    }

    /// <summary>A list in which each item begins with a bold label, as a description list; else null.</summary>
    private static TextPart? RenderLabeledList(MarkdownBody body, ListBlock list)
    {
        var rows = list.Cast<ListItemBlock>().Select(item => RenderRow(body.RenderInline([.. item]).Html)).ToArray();
        if (rows.Any(row => row is null))
        {
            return null;
        }

        return new TextPart(new RichText($"<dl>{string.Concat(rows)}</dl>", PlainText.Extract([list])));
    }

    /// <summary>Renders an item as a term and its description, or returns null if it has no bold label.</summary>
    private static string? RenderRow(string html)
    {
        if (!html.StartsWith(BoldStartTag, StringComparison.Ordinal))
        {
            return null;
        }

        if (html[BoldStartTag.Length..].Split(BoldEndTag, 2) is not [var label, var text])
        {
            return null;
        }

        // The colon may be bold or not.
        var hasColon = label.EndsWith(':') || text.StartsWith(':');
        return hasColon ? $"<div><dt>{label.TrimEnd(':')}</dt><dd>{text.TrimStart(':', ' ')}</dd></div>" : null;
    }
}
