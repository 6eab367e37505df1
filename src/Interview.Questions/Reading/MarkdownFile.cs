using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>A Markdown file cut into its front matter and its body.</summary>
/// <param name="FrontMatter">The keys between the two lines <c>---</c>.</param>
/// <param name="Body">The parsed text after them.</param>
internal sealed record MarkdownFile(YamlMap FrontMatter, MarkdownBody Body)
{
    private const string Fence = "---";

    /// <summary>Parses a file, or reports an error and returns null if it has no readable front matter.</summary>
    public static MarkdownFile? Read(BankFile file, int topHeading, Action<MarkdownDocument>? transform = null)
    {
        if (!file.IsReadable)
        {
            return null;
        }

        var lines = file.Text.Split('\n');
        var closingFence = Array.FindIndex(lines, startIndex: 1, IsFence);
        if (!IsFence(lines[0]) || closingFence < 0)
        {
            file.Faults.Add(
                1, "The file has no front matter.", "Begin it with a line ---, its keys, and another line ---.");
            return null;
        }

        var bodyStart = closingFence + 1;
        var keys = YamlReader.Read(string.Join('\n', lines[1..closingFence]), linesBefore: 1, file.Faults);
        var body = MarkdownBody.Parse(string.Join('\n', lines[bodyStart..]), bodyStart, topHeading, transform);
        file.Faults.Add(body.Faults);
        return keys is null ? null : new MarkdownFile(keys, body);
    }

    /// <summary>Renders Markdown from the front matter, and adds its links to the body's.</summary>
    public static RichText Inline(string markdown, int line, MarkdownBody body, FaultList faults)
    {
        var text = MarkdownBody.Parse(markdown, linesBefore: line - 1, MarkdownBody.WithinPage);
        faults.Add(text.Faults);
        body.Links.AddRange(text.Links);
        return text.RenderInline(text.Blocks);
    }

    private static bool IsFence(string line) => line.TrimEnd() == Fence;
}
