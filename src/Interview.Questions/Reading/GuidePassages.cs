using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Renderers.Html;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Splits a guide into sections for its page.</summary>
internal static class GuidePassages
{
    private const string Bold = "<strong>";
    private const string EndOfBold = "</strong>";

    /// <summary>Splits a valid guide into sections, adjusting its heading levels in place.</summary>
    public static ImmutableArray<GuidePassage> Extract(MarkdownBody body, bool hasShortAnswer, FaultList faults)
    {
        var headings = GuideHeadings.FindSections(body.Blocks).ToArray();
        foreach (var question in body.Blocks.OfType<HeadingBlock>().Except(headings))
        {
            question.Level = MarkdownBody.WholePage + 1;
            question.GetAttributes().Id = Anchors.FromHeading(PlainText.Extract([question]));
        }

        return
        [
            .. SplitOpening(body, [.. body.Blocks.TakeWhile(IsText)], hasShortAnswer, faults),
            .. from heading in headings
               let name = PlainText.Extract([heading])
               let blocks = body.Blocks.SkipWhile(block => block != heading).Skip(1).TakeWhile(IsText)
               select new GuidePassage(
                   name,
                   GuideHeadings.GetFragment(name),
                   name is GuideHeadings.PushBack or GuideHeadings.Numbers
                       ? [.. WithLabels(body, blocks, faults)]
                       : DocumentParts.Split(body, blocks, faults))
               {
                   FollowUps = [.. ListFollowUps(body, [.. blocks], faults)],
               },
        ];

        bool IsText(Block block) => block is not HeadingBlock heading || !headings.Contains(heading);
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
        select new GuidePassage(heading, Anchors.FromHeading(heading), [.. WithLabels(body, answers, faults)]);

    private static List<DocumentPart> WithLabels(MarkdownBody body, IEnumerable<Block> blocks, FaultList faults)
    {
        var parts = new List<DocumentPart>();
        var before = new List<Block>();
        foreach (var block in blocks)
        {
            if (block is ListBlock list && Labeled(body, list) is { } labeled)
            {
                parts.AddRange([.. DocumentParts.Split(body, before, faults), labeled]);
                before.Clear();
            }
            else
            {
                before.Add(block);
            }
        }

        return [.. parts, .. DocumentParts.Split(body, before, faults)];
    }

    /// <summary>A list in which each item begins with a bold label, as a description list; else null.</summary>
    private static TextPart? Labeled(MarkdownBody body, ListBlock list)
    {
        var rows = list.Cast<ListItemBlock>().Select(item => Row(body.RenderInline([.. item]).Html)).ToArray();
        return rows.Any(row => row is null)
            ? null
            : new TextPart(new RichText($"<dl>{string.Concat(rows)}</dl>", PlainText.Extract([list])));
    }

    /// <summary>The colon may be bold or not.</summary>
    private static string? Row(string html)
    {
        if (html.StartsWith(Bold, StringComparison.Ordinal)
            && html[Bold.Length..].Split(EndOfBold, 2) is [var label, var text]
            && (label.EndsWith(':') || text.StartsWith(':')))
        {
            return $"<div><dt>{label.TrimEnd(':')}</dt><dd>{text.TrimStart(':', ' ')}</dd></div>";
        }

        return null;
    }
}
