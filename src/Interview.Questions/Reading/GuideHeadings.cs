using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Enforces the standard headings, so that all guides have the same structure.</summary>
public static class GuideHeadings
{
    public const string WhyItMatters = "Why it matters";
    internal const string TradeOff = "The trade-off";
    public const string Say = "Say";
    internal const string PushBack = "When they push back";
    internal const string Numbers = "Numbers";
    private const string Incident = "It happened";
    private const string Avoid = "Don't say";

    /// <summary>The original wording of the last heading, which is still accepted.</summary>
    private const string AvoidInFull = "Do not say";

    private static readonly ImmutableArray<string> ShortHeadings = [WhyItMatters, TradeOff, Say, Avoid];
    private static readonly ImmutableArray<string> LongOnlyHeadings = [Incident, PushBack, Numbers];
    private static readonly ImmutableArray<string> LongHeadings =
        [WhyItMatters, TradeOff, .. LongOnlyHeadings, Say, Avoid];

    private static readonly string Advice =
        $"The headings of a guide are {FormatList(ShortHeadings)}, in this order. The last may also be \"## "
        + $"{AvoidInFull}\". "
        + $"A long guide also has {FormatList(LongOnlyHeadings)} before \"## {Say}\".";

    /// <summary>Whether a guide has a section that only long ones have.</summary>
    internal static bool IsLong(MarkdownBody body) =>
        body.Blocks.OfType<HeadingBlock>()
            .Any(heading => LongOnlyHeadings.Contains(PlainText.Extract([heading]), StringComparer.Ordinal));

    /// <summary>Reports the first unexpected heading, and any empty sections.</summary>
    internal static void Check(MarkdownBody body, bool hasOwnHeadings, FaultList faults)
    {
        var blocks = body.Blocks.Where(block => block is not LinkReferenceDefinitionGroup).ToArray();
        var headings = FindSections(blocks).ToArray();
        var written = headings.Select(heading => PlainText.Extract([heading])).ToArray();
        var expected = IsLong(body) ? LongHeadings : ShortHeadings;
        if (hasOwnHeadings)
        {
            expected = [.. written.TakeWhile(name => name != Say), Say, Avoid];
        }

        var matched = written.Zip(expected).TakeWhile(pair => IsExpected(pair.First, pair.Second)).Count();
        if (matched < written.Length)
        {
            var place = matched < expected.Length ? $"where \"{expected[matched]}\" is expected" : "after the last one";
            faults.Add(body.LineOf(headings[matched]), $"The heading \"{written[matched]}\" appears {place}.", Advice);
        }
        else if (matched < expected.Length)
        {
            var lastLine = blocks.Length > 0 ? body.LineOf(blocks[^1]) : 1;
            faults.Add(lastLine, $"The heading \"{expected[matched]}\" is missing.", Advice);
        }

        CheckText(body, blocks, headings, faults);
    }

    private static void CheckText(MarkdownBody body, Block[] blocks, HeadingBlock[] headings, FaultList faults)
    {
        if (blocks is [] or [HeadingBlock, ..])
        {
            faults.Add(
                blocks.Length > 0 ? body.LineOf(blocks[0]) : 1,
                "The guide does not say what its topic is.",
                "Begin with a paragraph, before the first heading.");
        }

        foreach (var heading in headings)
        {
            var next = blocks.SkipWhile(block => block != heading).Skip(1).FirstOrDefault();
            if (next is null || headings.Contains(next))
            {
                faults.Add(
                    body.LineOf(heading),
                    $"There is nothing under \"{PlainText.Extract([heading])}\".",
                    "Write the section.");
            }
        }
    }

    /// <summary>Returns the section headings, excluding the questions under "When they push back".</summary>
    internal static IEnumerable<HeadingBlock> FindSections(IEnumerable<Block> blocks)
    {
        HeadingBlock? section = null;
        foreach (var heading in blocks.OfType<HeadingBlock>())
        {
            var isQuestion = section is not null
                && heading.Level > section.Level
                && PlainText.Extract([section]) == PushBack;
            if (!isQuestion)
            {
                section = heading;
                yield return heading;
            }
        }
    }

    /// <summary>Returns a section's URL fragment, such as <c>dont-say</c>.</summary>
    internal static string GetFragment(string heading) => Anchors.FromHeading(heading == AvoidInFull ? Avoid : heading);

    private static string FormatList(IEnumerable<string> names) =>
        string.Join(", ", names.Select(name => $"\"## {name}\""));

    private static bool IsExpected(string written, string name) =>
        written == name || (written == AvoidInFull && name == Avoid);
}
