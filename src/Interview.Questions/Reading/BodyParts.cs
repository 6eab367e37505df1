using System.Collections.Immutable;
using System.Text.RegularExpressions;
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
internal sealed partial record BodyParts(
    int FirstLine,
    List<Block> Prompt,
    List<Block> Why,
    List<Block> CommonAnswer,
    ImmutableSortedDictionary<string, List<Block>> Own)
{
    public const string FollowUpsHeading = "Follow-ups";
    public const string RedFlagsHeading = "Red flags";

    private const string WhyHeading = "Why";
    private const string CommonAnswerHeading = "Where the common answer errs";
    private const string HintsHeading = "Hints";

    /// <summary>The blocks under "Hints".</summary>
    public List<Block> Hints { get; } = [];

    public List<Block> FollowUps { get; } = [];

    public List<Block> RedFlags { get; } = [];

    /// <summary>
    /// Matches the headings of sections, and near misses. Those are errors, because as part of the prompt they would
    /// show the answer to candidates.
    /// </summary>
    [GeneratedRegex(
        @"^((\w+ )?(answer|solution|explanation|rubric|hint|red flag)s?( key)?|follow.?ups?( questions)?|why"
            + $"|what to look for|{CommonAnswerHeading}):?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    public static partial Regex SectionName { get; }

    /// <summary>Splits a body into sections, and reports missing, empty, duplicate, or unknown ones.</summary>
    /// <param name="kind">The kind that defines the additional sections, or null if it's unknown.</param>
    /// <param name="faults">Collects the errors.</param>
    public static BodyParts Split(MarkdownBody body, IQuestionKind? kind, FaultList faults)
    {
        var own = kind?.Sections ?? [];
        var explainsItself = kind?.ExplainsItself ?? false;
        var first = body.Blocks.Count > 0 ? body.LineOf(body.Blocks[0]) : 1;
        var parts = new BodyParts(
            first,
            [],
            [],
            [],
            own.ToImmutableSortedDictionary(name => name, _ => new List<Block>(), StringComparer.Ordinal));
        var current = parts.Prompt;
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var block in body.Blocks.Where(block => block is not LinkReferenceDefinitionGroup))
        {
            if (block is HeadingBlock heading && !(explainsItself && IsLower(heading))
                && (faults.IsForBank || parts.IsSection(PlainText.Extract([heading]))))
            {
                current = parts.Section(body, heading, seen, faults);
            }
            else
            {
                current.Add(block);
            }
        }

        if (!seen.Contains(WhyHeading) && !explainsItself)
        {
            faults.AddGap(first, "The section \"## Why\" is missing.", "Add it and say why the answer is correct.");
        }

        foreach (var name in own.Where(name => !seen.Contains(name) && !kind!.IsOptional(name)))
        {
            faults.AddGap(first, $"The section \"## {name}\" is missing.", "Add it: this kind of question needs it.");
        }

        return parts;
    }

    private bool IsSection(string name) => Own.ContainsKey(name) || SectionName.IsMatch(name);

    private List<Block> Section(MarkdownBody body, HeadingBlock heading, HashSet<string> seen, FaultList faults)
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

        switch (name)
        {
            case WhyHeading:
                return Why;
            case CommonAnswerHeading:
                return CommonAnswer;
            case HintsHeading:
                return Hints;
            case FollowUpsHeading:
                return FollowUps;
            case RedFlagsHeading:
                return RedFlags;
            case { } when Own.TryGetValue(name, out var blocks):
                return blocks;
            default:
                string[] names = [.. Own.Keys, FollowUpsHeading, RedFlagsHeading, HintsHeading, WhyHeading];
                faults.Add(
                    line,
                    $"The section \"{name}\" is unknown.",
                    $"Sections are {string.Join(", ", names.Select(known => $"\"## {known}\""))} "
                    + $"and \"## {CommonAnswerHeading}\".");
                return [];
        }
    }

    private static bool IsEmpty(HeadingBlock heading, MarkdownBody body)
    {
        var next = body.Blocks.IndexOf(heading) + 1;
        return next == body.Blocks.Count
            || body.Blocks[next] is LinkReferenceDefinitionGroup
            || (body.Blocks[next] is HeadingBlock following && !IsLower(following));
    }

    private static bool IsLower(HeadingBlock heading) => heading.Level > MarkdownBody.WithinPage;
}
