using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads a scenario's file: its explanatory text, and the story under the "Story" heading.</summary>
internal static class ScenarioFileReader
{
    private const string Story = "Story";
    private const string Lead = "lead";

    /// <summary>Parses the text, story, and links. The text and story are omitted if the file has errors.</summary>
    /// <param name="slug">The file name without its extension.</param>
    /// <param name="registers">The topics that it may name.</param>
    public static ReadScenario Read(string slug, BankFile file, Registers registers)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WholePage);
        if (markdown is null)
        {
            return new ReadScenario(slug, file, Text: null, Story: null, Links: []);
        }

        var (keys, body) = markdown;
        var fields = new Fields(keys, file.Faults, ["title", "summary", Lead, "topics", .. StoryReader.Keys]);

        // Without story keys, "Story" is an ordinary heading.
        var hasStory = StoryReader.Keys.Append(Lead).Any(fields.Has);
        var article = hasStory ? body.Blocks.TakeWhile(block => !BeginsStory(block)).ToArray() : [.. body.Blocks];
        var setup = article.TakeWhile(block => block is not HeadingBlock).ToArray();
        var text = new ScenarioText(
            slug,
            fields.OptionalText("title") ?? ScenarioCatalog.Find(slug)?.Title ?? slug,
            fields.Text("summary"),
            registers.ReadTopics(fields, file.Faults),
            DocumentParts.Split(body, setup, file.Faults),
            DocumentParts.Split(body, article[setup.Length..], file.Faults));
        var story = hasStory ? ParseStory(text, file, body, fields) : null;
        return new ReadScenario(slug, file, file.Faults.IsEmpty ? text : null, story, [.. body.Links]);
    }

    private static ReadStory? ParseStory(ScenarioText text, BankFile file, MarkdownBody body, Fields fields)
    {
        var headingIndex = body.Blocks.FindIndex(BeginsStory);
        if (headingIndex < 0)
        {
            file.Faults.Add(
                fields.LineOf(StoryReader.Keys.Append(Lead).First(fields.Has)),
                "The file has the keys of a story, but no story.",
                $"Add # {Story} below the text, and the situations below that.");
            return null;
        }

        return new StoryReader(text.Slug, file, body, fields)
            .Read(text.Title, fields.OptionalText(Lead) ?? text.Summary, body.Blocks[(headingIndex + 1)..]);
    }

    private static bool BeginsStory(Block block) =>
        block is HeadingBlock heading && PlainText.Extract(heading.Inline) == Story;
}

/// <summary>The result of parsing a scenario file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Text">The text beside the scenario, or null if the file has errors.</param>
/// <param name="Story">The story, or null if the file has none.</param>
/// <param name="Links">The links in both.</param>
internal sealed record ReadScenario(
    string Slug, BankFile File, ScenarioText? Text, ReadStory? Story, ImmutableArray<LinkUse> Links);
