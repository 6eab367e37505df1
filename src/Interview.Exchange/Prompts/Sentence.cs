using System.Text.RegularExpressions;
using Interview.Exchange.Markup;
using Markdig.Syntax;

namespace Interview.Exchange.Prompts;

/// <summary>A sentence of a question's prompt or answer. A list item, a table, or a code block counts as one.</summary>
/// <param name="Start">Its offset in the prompt, followed by the answer.</param>
/// <param name="Markdown">Its text.</param>
public sealed partial record Sentence(int Start, string Markdown)
{
    public bool IsInAnswer { get; init; }

    public bool StartsParagraph { get; init; }

    public bool StartsLine { get; init; }

    /// <summary>
    /// Whether it starts with a dash, an arrow, a colon, or a square bracket, as a jotted answer does.
    /// </summary>
    public bool IsSetOff => !StartsLine && !Markdown.StartsWith(@"\[image", StringComparison.Ordinal)
        && Markdown is ['-' or '–' or '—' or '→' or '=' or ':', ..] or ['\\', '[', ..];

    public bool Asks => PromptSyntax.Asks(Markdown);

    /// <summary>
    /// What it has in common with sentences like it: its first word, in which every number is the same.
    /// </summary>
    public string Opening => DigitsRegex().Replace(Markdown.TrimStart('(', '[', '*').Split(' ')[0], "0");

    internal static IEnumerable<Sentence> Split(string markdown, int offset)
    {
        var document = ForeignMarkdown.GuardDepth(() => Markdig.Markdown.Parse(markdown));
        var blocks = document.SelectMany(block => block is ListBlock list ? list.AsEnumerable() : [block]).ToList();
        var starts = blocks.ConvertAll(block => markdown.LastIndexOf('\n', Math.Max(0, block.Span.Start - 1)) + 1);
        foreach (var (index, block) in blocks.Index())
        {
            var text = markdown[starts[index]..(index + 1 < starts.Count ? starts[index + 1] : markdown.Length)];
            List<int> cuts = block is ParagraphBlock && text is not ['|', ..] ? [0, .. FindCuts(text)] : [0];
            foreach (var (start, end) in cuts.Zip(cuts.Skip(1).Append(text.Length)))
            {
                yield return new Sentence(offset + starts[index] + start, TrimLineBreak(text[start..end]))
                {
                    IsInAnswer = offset > 0,
                    StartsParagraph = start == 0,
                    StartsLine = start == 0 || text[start - 1] == '\n',
                };
            }
        }
    }

    private static string TrimLineBreak(string markdown) =>
        (markdown.EndsWith("\\\n", StringComparison.Ordinal) ? markdown[..^2] : markdown).TrimEnd(' ', '\n');

    // A cut inside bold text would leave its asterisks unpaired.
    private static IEnumerable<int> FindCuts(string paragraph) => BoundaryRegex()
        .Matches(PromptSyntax.MaskExhibits(paragraph))
        .Select(match => match.Groups["next"].Index)
        .Where(cut => paragraph.AsSpan(0, cut).Count("**") % 2 == 0);

    /// <summary>Matches the end of a sentence or a line, or the space before a final bracket or a dash.</summary>
    [GeneratedRegex(
        @"([\p{L})""”*0]\.|!)\** (?<next>[^\p{Ll} ])|(\?\** |\n)(?<next>\S)| (?<next>\([^()]*\)\.?$|[-–—→] |[-=]\\?> )"
            + @"|\AName [^:?]+(?<next>: )",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex BoundaryRegex();

    [GeneratedRegex("[0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex DigitsRegex();
}
