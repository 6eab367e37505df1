using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Tests.Rendering;

/// <summary>Renders Markdown through the same pipeline as the bank's content.</summary>
internal static class MarkdownText
{
    /// <summary>Renders Markdown. Input that's too long or too deeply nested yields empty text and an error.</summary>
    public static RenderedText Render(string markdown)
    {
        var body = MarkdownBody.Parse(markdown, linesBefore: 0, MarkdownBody.WithinPage);
        return new RenderedText(body.Render(body.Blocks), [.. body.Faults]);
    }
}

/// <summary>The rendered text, and errors for anything omitted.</summary>
internal sealed record RenderedText(RichText Text, ImmutableArray<TextFault> Faults);
