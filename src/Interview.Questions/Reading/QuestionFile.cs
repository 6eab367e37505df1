using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>The input to a kind's parser, which removes its blocks from the prompt, then builds the head.</summary>
internal sealed class QuestionFile
{
    /// <summary>The keys of the front matter.</summary>
    public required Fields Fields { get; init; }

    /// <summary>The file's errors. If there are any, the parsed question is discarded.</summary>
    public required FaultList Faults { get; init; }

    /// <summary>The body, which renders blocks.</summary>
    public required MarkdownBody Body { get; init; }

    /// <summary>The blocks before the first section.</summary>
    public required List<Block> Prompt { get; init; }

    /// <summary>The blocks under the headings that only this kind has, by heading.</summary>
    public required ImmutableSortedDictionary<string, List<Block>> Sections { get; init; }

    /// <summary>The first line of the body.</summary>
    public required int BodyLine { get; init; }

    /// <summary>The factory for the fields common to all kinds, which uses the remaining prompt.</summary>
    public required Func<QuestionFile, QuestionHead> Head { get; init; }

    /// <summary>The misconceptions that the question has named so far.</summary>
    public required List<string> Misconceptions { get; init; }

    /// <summary>The <c>run</c> block of each option of a choice, or null for an option without one.</summary>
    public List<YamlMap?> OptionRuns { get; } = [];

    /// <summary>The topics, sources and misconceptions that it may name.</summary>
    public required Registers Registers { get; init; }

    /// <summary>Returns the question's own feedback for a misconception, or else the registered correction.</summary>
    internal RichText Feedback(string misconception, RichText own, int line)
    {
        Misconceptions.Add(misconception);
        var repair = Registers.Repair(misconception, line, Faults);
        if (own.Plain.Length > 0)
        {
            return own;
        }

        if (repair is null)
        {
            Faults.Add(
                line,
                "The misconception has a name but no explanation.",
                "End the name with a period and write what is true instead.");
            return own;
        }

        return repair;
    }

    /// <summary>Renders Markdown from the front matter.</summary>
    internal RichText Text(string markdown, int line) => MarkdownFile.Inline(markdown, line, Body, Faults);
}
