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

    private const string Prefix = "Misconception:";

    /// <summary>Parses a block quote. A leading misconception name ends at the first period.</summary>
    public static Comment Take(QuoteBlock quote, QuestionFile file)
    {
        var name = TakeMisconception(quote);
        if (name is "")
        {
            file.Faults.Add(file.Body.LineOf(quote), "The misconception has no name.", Advice);
        }

        var feedback = file.Body.RenderInline([.. quote]);
        if (!string.IsNullOrEmpty(name))
        {
            feedback = file.Feedback(name, feedback, file.Body.LineOf(quote));
        }

        return new Comment(name, feedback);
    }

    /// <summary>Removes and returns a quote's leading misconception name, or returns null if it has none.</summary>
    private static string? TakeMisconception(QuoteBlock quote)
    {
        var words = (quote.FirstOrDefault() as ParagraphBlock)?.Inline;
        if (words?.FirstChild is not LiteralInline first || !first.Content.AsSpan().StartsWith(Prefix))
        {
            return null;
        }

        return TakeFirstSentence(words)[Prefix.Length..].Trim();
    }

    // Removes and returns the text through the first period that ends a sentence.
    private static string TakeFirstSentence(ContainerInline words)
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
        if (end >= 0)
        {
            return end;
        }

        var endsLine = next is null or LineBreakInline;
        return endsLine && text.EndsWith('.') ? text.Length - 1 : -1;
    }
}
