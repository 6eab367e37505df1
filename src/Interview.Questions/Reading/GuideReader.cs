using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads the guide of a topic.</summary>
internal static class GuideReader
{
    private const int MinWords = 180;
    private const int MaxWords = 350;
    private const int MaxLongGuideWords = 900;

    /// <summary>Parses a guide and its links. The result has no guide if the file has errors.</summary>
    /// <param name="topic">The slug of the topic that its path gives it.</param>
    /// <param name="registers">The topics and sources.</param>
    /// <param name="terms">The terms that are explained in it.</param>
    public static ReadGuide Read(string topic, BankFile file, Registers registers, GlossaryMarker terms)
    {
        registers.Topic(topic, line: 1, file.Faults);
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return new ReadGuide(file, Guide: null, Links: []);
        }

        // Render this before terms are marked, because their tooltips have IDs that can't appear twice on a page.
        var say = ReadSaySentences(markdown.Body);
        terms.Mark(markdown.Body.Blocks, topic);

        var fields = new Fields(markdown.FrontMatter, file.Faults, ["summary", "sources", "title", "covers"]);
        var summary = fields.Text("summary");
        var sources = registers.ReadCitations(fields, file.Faults);
        var parts = DocumentParts.Split(markdown.Body, markdown.Body.Blocks, file.Faults);
        var guide = new Guide(topic, summary, sources, parts)
        {
            Text = file.Text,
            Title = fields.Has("covers") ? fields.Text("title") : fields.OptionalText("title"),
            Say = say,
            IsLong = GuideHeadings.IsLong(markdown.Body),
            Words = parts.OfType<TextPart>().Sum(part => CountWords(part.Text.Plain)) - CountWords(say),
        };
        GuideHeadings.Check(markdown.Body, hasOwnHeadings: guide.Title is not null, file.Faults);
        CheckParts(guide, markdown.Body, file.Faults);
        if (file.Faults.IsEmpty)
        {
            var passages = GuidePassages.Extract(markdown.Body, guide.HasShortAnswer, file.Faults);
            guide = guide with { Passages = passages, Covers = [.. ReadCovers(fields, passages, registers, file)] };
        }

        return new ReadGuide(file, file.Faults.IsEmpty ? guide : null, [.. markdown.Body.Links]);
    }

    private static IEnumerable<(string Topic, GuidePassage Section)> ReadCovers(
        Fields fields, ImmutableArray<GuidePassage> passages, Registers registers, BankFile file)
    {
        foreach (var entry in fields.Texts("covers"))
        {
            if (entry.Value.Split(',', 2, StringSplitOptions.TrimEntries) is [var topic, var heading]
                && passages.FirstOrDefault(passage => passage.Heading == heading) is { } section)
            {
                yield return (registers.Topic(topic, entry.Line, file.Faults), section);
            }
            else
            {
                file.Faults.Add(
                    entry.Line, $"\"{entry.Value}\" names no section.", "Write a topic, a comma, and a heading.");
            }
        }
    }

    private static ImmutableArray<RichText> ReadSaySentences(MarkdownBody body) =>
    [
        .. body.Blocks
            .SkipWhile(block => block is not HeadingBlock || PlainText.Extract([block]) != GuideHeadings.Say)
            .Skip(1)
            .TakeWhile(block => block is not HeadingBlock)
            .OfType<ListBlock>()
            .SelectMany(list => list.Cast<ListItemBlock>(), (_, item) => body.RenderInline([.. item])),
    ];

    private static void CheckParts(Guide guide, MarkdownBody body, FaultList faults)
    {
        if (guide.Parts.All(part => part is TextPart))
        {
            faults.Add(
                body.FirstLine,
                "The guide has no picture.",
                "Add a paragraph that is only a link to a scenario, or a \"sequence\", \"flow\", or \"race\" block.");
        }

        var maxWords = guide.HasShortAnswer ? MaxLongGuideWords : MaxWords;
        if (guide.Words + CountWords(guide.Say) < MinWords || guide.Words > maxWords)
        {
            faults.Add(
                body.FirstLine,
                $"The guide has {guide.Words} words, not counting pictures and Say lines.",
                $"Write {MinWords} to {maxWords}.");
        }
    }

    private static int CountWords(ImmutableArray<RichText> lines) => lines.Sum(line => CountWords(line.Plain));

    private static int CountWords(string text) =>
        text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Count(word => word.Any(char.IsLetterOrDigit));
}

/// <summary>The result of parsing a guide file.</summary>
/// <param name="File">The source file and its errors.</param>
/// <param name="Guide">The guide, or null if the file has errors.</param>
/// <param name="Links">The links in it.</param>
internal sealed record ReadGuide(BankFile File, Guide? Guide, ImmutableArray<LinkUse> Links);
