using System.Text;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.FreeText;

/// <summary>Builds a question from the spans that have a role in it.</summary>
/// <param name="isMarkdown">Whether the text is Markdown. In plain text, <c>__init__</c> stays as it's typed.</param>
/// <param name="lose">Receives a message for each piece of markup that questions can't hold.</param>
internal sealed partial class ItemBuilder(TextQuestion question, bool isMarkdown, Action<string> lose)
{
    public Item Build()
    {
        var head = question.Head;
        var below = question.Prompt.Skip(1).ToList();
        var hasTitle = head is { IsName: true, Style.Marker: Marker.Heading or Marker.Bold, Text: [.., not ':'] }
            && below.Exists(span => span.Kind == SpanKind.Text && (span.Asks || question.Choice is null));
        var startsBelow = hasTitle || head.Text.Length == 0;
        var separator = head.IsHeading || below is [{ FollowsBlankLine: true }, ..] ? "\n\n" : "\n";
        var rest = Join(below, hasLabel: startsBelow && below is [{ IsMarked: true, IsListItem: false }, ..]);
        var item = new Item
        {
            Kind = ItemKind.Open,
            Line = head.Line,
            Title = hasTitle ? Markdown.ToPlain(Convert(head.Text)) : "",
            Prompt = Convert(startsBelow ? rest : $"{EscapeStart(head.Text)}{separator}{rest}"),
            Tags = [.. Label.For(Label.TeamTopic, question.Topic)],
            Doubts = [.. question.Doubts.DistinctBy(doubt => doubt.Line)],
        };
        item = question.Choice is { } choice ? AddOptions(item, choice) : AddAnswer(item);
        foreach (var section in (string[])[Sections.Rubric, Sections.FollowUps, Sections.RedFlags])
        {
            if (ListSpans(section) is [_, ..] notes)
            {
                var list = Sections.List(notes.Select(note => Convert(note.Text)));
                item = item with { Explanation = Sections.Set(item.Explanation, section, list) };
            }
        }

        return item;
    }

    // Text below a list item is indented, which would make it a code block on its own.
    private static string Join(List<TextSpan> spans, bool hasLabel)
    {
        var text = new StringBuilder();
        int? indent = null;
        foreach (var (index, span) in spans.Index())
        {
            var isLabeled = hasLabel && text.Length == 0 && span.Kind != SpanKind.Code;
            var line = isLabeled ? span.Text : span.Source;
            if (isLabeled && line.Length == 0)
            {
                hasLabel = spans.ElementAtOrDefault(index + 1)?.Kind is SpanKind.Answer or SpanKind.Explanation;
                continue;
            }

            var spaces = line.Length - line.AsSpan().TrimStart().Length;
            indent ??= isLabeled ? null : spaces;
            text.Append(span.FollowsBlankLine ? "\n\n" : "\n").Append(line.AsSpan(Math.Min(spaces, indent ?? 0)));
        }

        return text.ToString().Trim();
    }

    private Item AddOptions(Item item, TextChoice choice)
    {
        var parts = choice.Options.Select((spans, index) =>
            new ItemPart(
                ConvertOption(choice.Texts[index], Join(spans[1..], hasLabel: false)), choice.Key.Contains(index)));
        var why = ListSpans(Sections.Why);
        return item with
        {
            Kind = choice.Key.Length > 1 ? ItemKind.MultipleChoice : ItemKind.SingleChoice,
            Parts = [.. parts.Where(part => part.Text.Length > 0 || part.IsRight)],
            Explanation = Convert($"{choice.Remark}\n\n{Join(why, why is [{ Kind: SpanKind.Explanation }, ..])}"),
        };
    }

    /// <summary>
    /// An answer that's only a number or a truth value is scored automatically, unless it has a rubric.
    /// </summary>
    private Item AddAnswer(Item item)
    {
        var spans = ListSpans(Sections.ModelAnswer);
        var hasLabel = spans is [{ Kind: SpanKind.Answer or SpanKind.Explanation }, ..];
        var written = item with { Explanation = Sections.Join((Sections.ModelAnswer, Convert(Join(spans, hasLabel)))) };
        var whyStart = spans.FindIndex(span => span.Kind == SpanKind.Explanation);
        var key = Join(whyStart < 0 ? spans : spans[..whyStart], hasLabel).TrimEnd('*', '.').TrimStart('*');
        var kind = NumberRegex().IsMatch(key) ? ItemKind.Numeric : null;
        if (bool.TryParse(key, out _) || TextSyntax.TrueOrFalsePrompt.IsMatch(question.Head.Text))
        {
            kind = ItemKind.TrueFalse;
        }

        if (kind is null || ListSpans(Sections.Rubric).Count > 0 || !item.Doubts.IsEmpty)
        {
            return written;
        }

        var why = whyStart < 0 ? "" : Convert(Join(spans[whyStart..], hasLabel: true));
        var scored =
            item with { Explanation = Sections.Join((Sections.ModelAnswer, Convert(key)), (Sections.Why, why)) };
        return KindConverter.Convert(scored, kind) ?? written;
    }

    private List<TextSpan> ListSpans(string section) =>
        [.. question.Explanation.Where(part => part.Section == section).Select(part => part.Span)];

    private string EscapeStart(string text) => isMarkdown ? Escaping.EscapeLineStart(text) : text;

    // In an option, a tag or a leading sign is usually the answer itself.
    private string ConvertOption(string text, string rest)
    {
        if (!isMarkdown || rest.Length > 0 || text.Contains("![", StringComparison.Ordinal))
        {
            return Convert($"{EscapeStart(text)}\n{rest}");
        }

        var converted = Markdown.Of(Escaping.EscapeLineStart(text));
        return converted.Length > 0 ? converted : Markdown.FromPlain(text);
    }

    private string Convert(string text) =>
        isMarkdown ? ForeignMarkdown.FromDocument(text.Trim(), lose) : Markdown.FromPlain(text.Trim());

    // A longer number would be rounded.
    [GeneratedRegex("^-?[0-9][0-9,.]{0,14}$", RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();
}
