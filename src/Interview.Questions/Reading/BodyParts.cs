using System.Collections.Immutable;
using Interview.Questions.Kinds;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>The body of a question, split into sections.</summary>
/// <param name="FirstLine">The line on which it begins.</param>
/// <param name="Prompt">What comes before the first section.</param>
/// <param name="Why">The blocks under "Why".</param>
/// <param name="CommonAnswer">The blocks under "Where the common answer errs".</param>
/// <param name="Own">The kind-specific sections, keyed by heading.</param>
internal sealed record BodyParts(
    int FirstLine,
    List<Block> Prompt,
    List<Block> Why,
    List<Block> CommonAnswer,
    ImmutableSortedDictionary<string, List<Block>> Own)
{
    private const string WhyHeading = "Why";
    private const string HintsHeading = "Hints";

    /// <summary>The blocks under "Hints".</summary>
    public List<Block> Hints { get; } = [];

    public List<Block> FollowUps { get; } = [];

    public List<Block> RedFlags { get; } = [];

    /// <summary>Splits a body into sections, and reports missing, empty, duplicate, or unknown ones.</summary>
    /// <param name="kind">The kind that defines the additional sections, or null if it's unknown.</param>
    /// <param name="faults">Collects the errors.</param>
    internal static BodyParts Split(MarkdownBody body, IQuestionKind? kind, FaultList faults)
    {
        var ownSections = kind?.Sections ?? [];
        var explainsItself = kind?.ExplainsItself ?? false;
        var parts = new BodyParts(
            body.FirstLine,
            Prompt: [],
            Why: [],
            CommonAnswer: [],
            ownSections.ToImmutableSortedDictionary(name => name, _ => new List<Block>(), StringComparer.Ordinal));
        var current = parts.Prompt;
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var block in body.Blocks.Where(block => block is not LinkReferenceDefinitionGroup))
        {
            if (block is HeadingBlock heading && StartsSection(heading))
            {
                current = parts.OpenSection(body, heading, seen, faults);
            }
            else
            {
                current.Add(block);
            }
        }

        parts.ReportMissingSections(kind, seen, faults);
        return parts;

        bool StartsSection(HeadingBlock heading)
        {
            if (explainsItself && IsSubheading(heading))
            {
                return false;
            }

            return faults.IsForBank || parts.IsSection(PlainText.Extract([heading]));
        }
    }

    private void ReportMissingSections(IQuestionKind? kind, HashSet<string> seen, FaultList faults)
    {
        var explainsItself = kind?.ExplainsItself ?? false;
        if (!seen.Contains(WhyHeading) && !explainsItself)
        {
            faults.AddGap(FirstLine, "The section \"## Why\" is missing.", "Add it and say why the answer is correct.");
        }

        if (kind is null)
        {
            return;
        }

        foreach (var name in kind.Sections.Where(name => !seen.Contains(name) && !kind.IsOptional(name)))
        {
            faults.AddGap(
                FirstLine, $"The section \"## {name}\" is missing.", "Add it: this kind of question needs it.");
        }
    }

    private bool IsSection(string name) => Own.ContainsKey(name) || Headings.SectionName.IsMatch(name);

    /// <summary>Checks a section's heading, and returns the list that collects the blocks under it.</summary>
    private List<Block> OpenSection(MarkdownBody body, HeadingBlock heading, HashSet<string> seen, FaultList faults)
    {
        var name = PlainText.Extract([heading]);
        var line = body.LineOf(heading);
        if (!seen.Add(name))
        {
            faults.Add(line, $"The section \"{name}\" appears twice.", "Merge the two.");
        }
        else if (IsEmpty(heading, body))
        {
            var advice = name == WhyHeading ? "Say why the answer is correct." : "Write it, or remove the heading.";
            faults.AddGap(line, $"The section \"{name}\" is empty.", advice);
        }

        if (FindSection(name) is { } blocks)
        {
            return blocks;
        }

        string[] knownNames = [.. Own.Keys, Headings.FollowUps, Headings.RedFlags, HintsHeading, WhyHeading];
        var knownHeadings = string.Join(", ", knownNames.Select(known => $"\"## {known}\""));
        faults.Add(
            line,
            $"The section \"{name}\" is unknown.",
            $"Sections are {knownHeadings} and \"## {Headings.CommonAnswer}\".");
        return [];
    }

    private List<Block>? FindSection(string name) => name switch
    {
        WhyHeading => Why,
        Headings.CommonAnswer => CommonAnswer,
        HintsHeading => Hints,
        Headings.FollowUps => FollowUps,
        Headings.RedFlags => RedFlags,
        _ => Own.GetValueOrDefault(name),
    };

    private static bool IsEmpty(HeadingBlock heading, MarkdownBody body)
    {
        var next = body.Blocks.IndexOf(heading) + 1;
        return next == body.Blocks.Count
            || body.Blocks[next] is LinkReferenceDefinitionGroup
            || (body.Blocks[next] is HeadingBlock following && !IsSubheading(following));
    }

    private static bool IsSubheading(HeadingBlock heading) => heading.Level > MarkdownBody.WithinPage;
}
