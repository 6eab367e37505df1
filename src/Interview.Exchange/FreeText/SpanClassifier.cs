using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.FreeText;

/// <summary>Reads the number, letter, or label that a span starts with.</summary>
internal static class SpanClassifier
{
    private const string Bold = "**";
    private const int SpacesPerTab = 4;

    /// <summary>Sets a span's kind, style, number, and text.</summary>
    /// <param name="style">The style of a heading or a summary, which the span's own text doesn't show.</param>
    public static TextSpan Classify(TextSpan span, TextStyle style = default)
    {
        var text = span.Source.Trim();
        if (text is ['<', ..] || style.Marker != Marker.None)
        {
            text = ToMarkdownBold(text);
        }

        if (!ReadLabel(span, text) && !ReadOption(span, text))
        {
            ReadMarker(span, text, style);
        }

        return span;
    }

    /// <summary>Removes the bold or italics that a text starts with, even if it's mistyped.</summary>
    public static string RemoveEmphasis(string text)
    {
        text = text.Trim();
        var end = text.StartsWith(Bold, StringComparison.Ordinal) ? text.IndexOf(Bold, 2, StringComparison.Ordinal) : 0;
        if (end > 0)
        {
            text = text[2..end] + text[(end + 2)..];
        }
        else if (text is ['*', '*', not (>= 'a' and <= 'z'), ..] or [.., '?' or '.', '*', '*'])
        {
            text = text.AsSpan().Count(Bold) == 1 ? text.Replace(Bold, "", StringComparison.Ordinal) : text;
        }

        return text.Trim();
    }

    private static string ToMarkdownBold(string text) => text
        .Replace("<b>", Bold, StringComparison.Ordinal).Replace("</b>", Bold, StringComparison.Ordinal)
        .Replace("<strong>", Bold, StringComparison.Ordinal).Replace("</strong>", Bold, StringComparison.Ordinal);

    private static bool ReadLabel(TextSpan span, string text) =>
        TryRead(span, text, TextSyntax.Rule, SpanKind.Rule)
        || TryRead(span, text, TextSyntax.PageLink, SpanKind.PageLink)
        || TryRead(span, text, TextSyntax.Answer, SpanKind.Answer)
        || TryRead(span, text, TextSyntax.KeySentence, SpanKind.KeySentence)
        || TryRead(span, text, TextSyntax.Explanation, SpanKind.Explanation)
        || TryRead(span, text, TextSyntax.Notes, SpanKind.Notes)
        || TryRead(span, text, TextSyntax.Detail, SpanKind.Detail);

    private static bool TryRead(TextSpan span, string text, Regex label, SpanKind kind)
    {
        // Without a colon, "- Solution" is an item of a list.
        var isItem = kind is SpanKind.Answer or SpanKind.Explanation && text is ['-' or '*', ' ', ..]
            && !text.AsSpan().ContainsAny(":=.");
        if (isItem || !label.IsMatch(text))
        {
            return false;
        }

        var match = label.Match(text);
        span.Kind = kind;
        span.Text = match.Groups["text"].Success ? text : RemovePrefix(text, match.Length);
        return true;
    }

    private static bool ReadOption(TextSpan span, string text)
    {
        if (TextSyntax.Task.Match(text) is { Success: true } task)
        {
            span.Kind = SpanKind.Task;
            span.Text = text[task.Length..];
            return true;
        }

        if (TextSyntax.Option.Match(text) is not { Success: true } option
            || option.Groups["letter"].Value is "Q" or "q")
        {
            return false;
        }

        var start = option.Groups["text"] is { Success: true } glued ? glued.Index : option.Length;
        span.Kind = SpanKind.Option;
        span.Number = char.ToUpperInvariant(option.Groups["letter"].Value[0]) - 'A' + 1;

        // A single star before the letter marks the key, so it has no partner to remove.
        span.Text = text.AsSpan(0, start).Contains(Bold, StringComparison.Ordinal)
            ? RemovePrefix(text, start)
            : text[start..];
        return true;
    }

    private static void ReadMarker(TextSpan span, string text, TextStyle style)
    {
        var depth = GetIndent(span.Source) / 2;
        if (style.Marker == Marker.Heading)
        {
            // A heading can be a list item's text, as in "1. ### Why?".
            var hashes = text.IndexOf('#', StringComparison.Ordinal);
            text = text[..hashes] + text[hashes..].TrimStart('#').TrimStart();
        }
        else if (text is ['-' or '*' or '+' or '•', var space, ..] && char.IsWhiteSpace(space))
        {
            style = new TextStyle(Marker.Bullet, depth);
            text = text[2..];
        }

        var isBold = text.StartsWith(Bold, StringComparison.Ordinal);
        while (TextSyntax.Number.IsMatch(text) && !span.IsLabeled)
        {
            var match = TextSyntax.Number.Match(text);
            span.IsLabeled = match.Groups["label"].Success;
            if (span.Number is not null && !span.IsLabeled)
            {
                break;
            }

            span.Number ??= ParseNumber(match.Groups["number"]);
            text = RemovePrefix(text, match.Groups["word"] is { Success: true } word ? word.Index : match.Length);
        }

        span.Text = RemoveEmphasis(text);
        span.Style = style.Marker != Marker.None ? style : span switch
        {
            { IsLabeled: true } => new TextStyle(Marker.Label),
            { Number: not null } => new TextStyle(Marker.Number, depth),
            _ => new TextStyle(isBold ? Marker.Bold : Marker.None),
        };
    }

    private static int? ParseNumber(Group number) =>
        number.Success ? int.Parse(number.ValueSpan, CultureInfo.InvariantCulture) : null;

    public static int GetIndent(string line) =>
        line.TakeWhile(char.IsWhiteSpace).Sum(space => space == '\t' ? SpacesPerTab : 1);

    /// <summary>Cuts a label off, along with the end of any emphasis that it opened.</summary>
    private static string RemovePrefix(string text, int length)
    {
        var prefix = TextSyntax.Bullet.Replace(text[..length], "");
        var rest = text[length..].Trim();
        if (prefix.AsSpan().Count(Bold) % 2 == 1 && rest.IndexOf(Bold, StringComparison.Ordinal) is >= 0 and var end)
        {
            rest = rest.Remove(end, Bold.Length);
        }

        var opensItalics = prefix.AsSpan().Count('*') % 2 == 1 || prefix.StartsWith('_');
        return (opensItalics ? rest.TrimEnd('*', '_') : rest).Trim();
    }
}
