using System.Text;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Markdig.Helpers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Kinds;

/// <summary>The block quote under an option or a claim.</summary>
/// <param name="Misconception">The name of the misconception, or null if the quote is feedback only.</param>
/// <param name="Feedback">What to say.</param>
internal sealed record Comment(string? Misconception, RichText Feedback)
{
    /// <summary>The hint that shows authors the misconception syntax.</summary>
    public const string Advice = "Add the line > Misconception: its name. What is true instead.";

    private const string Mark = "Misconception:";

    /// <summary>Parses a block quote. A leading misconception name ends at the first period.</summary>
    public static Comment Take(QuoteBlock quote, QuestionFile file)
    {
        string? name = null;
        if (quote.FirstOrDefault() is ParagraphBlock { Inline: { FirstChild: LiteralInline first } words }
            && first.Content.AsSpan().StartsWith(Mark))
        {
            name = TakeName(words)[Mark.Length..].Trim();
            if (name.Length == 0)
            {
                file.Faults.Add(file.Body.LineOf(quote), "The misconception has no name.", Advice);
            }
        }

        var feedback = file.Body.RenderInline([.. quote]);
        return new Comment(
            name, string.IsNullOrEmpty(name) ? feedback : file.Feedback(name, feedback, file.Body.LineOf(quote)));
    }

    // Removes and returns the text through the first period that ends a sentence.
    private static string TakeName(ContainerInline words)
    {
        var name = new StringBuilder();
        for (var inline = words.FirstChild; inline is not null; inline = words.FirstChild)
        {
            var text = inline is LiteralInline literal ? literal.Content.ToString() : "";
            var end = EndOfSentence(text, inline.NextSibling);
            if (end >= 0)
            {
                ((LiteralInline)inline).Content = new StringSlice(text[(end + 1)..].TrimStart());
                return name.Append(text.AsSpan(0, end)).ToString();
            }

            name.Append(PlainText.Extract(inline));
            inline.Remove();
        }

        return name.ToString();
    }

    private static int EndOfSentence(string text, Inline? next)
    {
        var end = text.IndexOf(". ", StringComparison.Ordinal);
        return end < 0 && text.EndsWith('.') && next is null or LineBreakInline ? text.Length - 1 : end;
    }
}
