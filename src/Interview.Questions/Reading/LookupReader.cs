using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads a lookup page.</summary>
internal static class LookupReader
{
    private const int MaxRank = 999;

    /// <summary>The index of "What they ask next", which follows the opening and two freely titled sections.</summary>
    private const int FollowUpsIndex = 3;

    private const string Advice =
        "Write a paragraph, a picture or a table, two sections of your choice, and then \"## What they ask next\" "
        + "with a \"###\" for each question, \"## Say\", and \"## Don't say\".";

    /// <summary>Parses a lookup and its references. The result has no page if the file has errors.</summary>
    public static ReadLookup Read(string slug, BankFile file, Registers registers)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return new ReadLookup(slug, file, Lookup: null, Questions: [], Scenarios: [], Designs: [], Links: []);
        }

        var fields = new Fields(
            markdown.FrontMatter,
            file.Faults,
            ["title", "also", "rank", "rounds", "questions", "scenarios", "designs", "sources"]);
        var read = new ReadLookup(
            slug,
            file,
            Lookup: null,
            ReadRequiredList("questions"),
            ReadRequiredList("scenarios"),
            ReadRequiredList("designs"),
            [.. markdown.Body.Links]);
        var lookup = BuildPage(read, fields, markdown.Body, registers);
        return read with { Lookup = file.Faults.IsEmpty ? lookup : null };

        ImmutableArray<YamlText> ReadRequiredList(string key)
        {
            var names = fields.Texts(key);
            if (names.IsEmpty)
            {
                file.Faults.Add(fields.LineOf(key), $"The page has no {key}.", $"Name at least one under {key}:.");
            }

            return names;
        }
    }

    private static Lookup? BuildPage(ReadLookup read, Fields fields, MarkdownBody body, Registers registers)
    {
        var faults = read.File.Faults;
        var sections = SplitSections(body.Blocks, MarkdownBody.WithinPage);
        if (sections is not [var opening, var firstList, var secondList, var followUps, var say, var dontSay]
            || !AreComplete(sections))
        {
            faults.Add(body.FirstLine, "A part is missing or extra.", Advice);
            return null;
        }

        return new Lookup
        {
            Slug = read.Slug,
            Title = fields.Text("title"),
            Also = Values(fields.Texts("also")),
            Rank = fields.Integer("rank", 1, MaxRank),
            Rounds = [.. fields.Texts("rounds").Select(round => RankingReader.ReadPrompt(round, faults))],
            Lead = body.RenderInline([opening.Blocks[0]]),
            Picture = DocumentParts.Split(body, opening.Blocks.Skip(1), faults),
            Lists = [Render(firstList), Render(secondList)],
            FollowUps = [.. SplitSections(followUps.Blocks, MarkdownBody.WithinPage + 1).Skip(1).Select(Render)],
            Say = body.Render(say.Blocks),
            DontSay = body.Render(dontSay.Blocks),
            Questions = Values(read.Questions),
            Scenarios = Values(read.Scenarios),
            Designs = Values(read.Designs),
            Sources = registers.ReadCitations(fields, faults),
        };

        (string, RichText) Render(Section section) => (section.Heading, body.Render(section.Blocks));
    }

    /// <summary>Whether each of a page's six sections has the heading and the content that it needs.</summary>
    private static bool AreComplete(List<Section> sections)
    {
        var hasLeadAndPicture = sections[0].Blocks is [ParagraphBlock, _, ..];
        var hasFollowUp = sections[FollowUpsIndex].Blocks is [HeadingBlock, _, ..];
        var hasStandardHeadings = sections.Skip(FollowUpsIndex).Select(section => section.Heading)
            .SequenceEqual(["What they ask next", "Say", "Don't say"], StringComparer.Ordinal);
        if (!hasLeadAndPicture || !hasFollowUp || !hasStandardHeadings)
        {
            return false;
        }

        return sections.TrueForAll(section => section.Blocks.Count > 0);
    }

    private static ImmutableArray<string> Values(ImmutableArray<YamlText> texts) =>
        [.. texts.Select(text => text.Value)];

    /// <summary>Splits blocks at a heading level. The first section is the text before any heading.</summary>
    private static List<Section> SplitSections(List<Block> blocks, int level)
    {
        List<Section> sections = [new Section(Heading: "", Blocks: [])];
        foreach (var block in blocks.Where(block => block is not LinkReferenceDefinitionGroup))
        {
            if (block is HeadingBlock heading && heading.Level == level)
            {
                sections.Add(new Section(PlainText.Extract([heading]), Blocks: []));
            }
            else
            {
                sections[^1].Blocks.Add(block);
            }
        }

        return sections;
    }

    private sealed record Section(string Heading, List<Block> Blocks);
}

/// <summary>The result of parsing a lookup file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Lookup">The page, or null if the file has errors.</param>
/// <param name="Questions">The questions that it names.</param>
/// <param name="Scenarios">The scenarios that it names.</param>
/// <param name="Designs">The mock interviews that it names.</param>
/// <param name="Links">The links in it.</param>
internal sealed record ReadLookup(
    string Slug,
    BankFile File,
    Lookup? Lookup,
    ImmutableArray<YamlText> Questions,
    ImmutableArray<YamlText> Scenarios,
    ImmutableArray<YamlText> Designs,
    ImmutableArray<LinkUse> Links);
