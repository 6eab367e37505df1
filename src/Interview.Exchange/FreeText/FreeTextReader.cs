using Interview.Exchange.Unused;

namespace Interview.Exchange.FreeText;

/// <summary>Reads questions as people type them: in Markdown, in plain text, or in Aiken.</summary>
/// <remarks>
/// <see cref="SpanParser"/> cuts the text into spans, <see cref="Outline"/> groups them into questions, and
/// <see cref="TextQuestion"/> gives each its role. A question is built from those roles alone, and a span without one
/// is reported. Where <see cref="TextDoubts"/> or <see cref="ListDoubts"/> sees another reading, the question is held
/// back. So a new layout needs
/// a rule only if it's ordinary: a doubt is enough to keep it from being misread.
/// </remarks>
internal sealed class FreeTextReader(ImportCollector collector, bool isMarkdown)
{
    private const int MaxQuestionLines = 5000;

    public static void Read(string text, ImportCollector collector) =>
        new FreeTextReader(collector, TextSyntax.MarkdownSign.IsMatch(text)).Read(text);

    /// <summary>Whether a text is free text, as opposed to a table without a header.</summary>
    public static bool Recognizes(string text)
    {
        var spans = SpanParser.Parse(text, TextSyntax.MarkdownSign.IsMatch(text));
        if (spans.Exists(span => span.IsMarked || span.StartsOptions || span.Kind == SpanKind.Answer))
        {
            return true;
        }

        var firstCells = spans.Take(1).SelectMany(span => span.Source.Split([',', ';', '|', '\t']));
        if (firstCells.Any(cell => cell.Trim().Equals("Question", StringComparison.OrdinalIgnoreCase)))
        {
            return false;
        }

        var hasCells = spans.TrueForAll(span => span.Source.AsSpan().ContainsAny(",;|\t"));
        return spans.Exists(span => span.EndsWithQuestionMark || (span.Asks && !hasCells));
    }

    public void Read(string text)
    {
        var spans = SpanParser.Parse(text, isMarkdown);
        var endKey = EndKey.Take(spans);
        var questions = Outline.Find(spans);
        spans.AddRange(endKey.Distribute(questions));
        if (questions.Find(question => question.Spans.Count > MaxQuestionLines) is { } longest)
        {
            throw new UnreadableException($"A question can have up to {MaxQuestionLines:N0} lines.", longest.Head.Line);
        }

        questions.ForEach(question => question.AssignRoles());
        foreach (var (index, question) in questions.Index())
        {
            new TextDoubts(question, questions.ElementAtOrDefault(index + 1)).AddAll();
        }

        if (questions.Count > 0)
        {
            ListDoubts.AddAll(questions);
        }

        AddAll(questions, spans);
    }

    private void AddAll(List<TextQuestion> questions, List<TextSpan> spans)
    {
        var unused = new Queue<(SourceText Source, UnusedReason Reason)>(ListUnused(spans));
        var usedTopics = new HashSet<TextSpan?>();
        foreach (var question in questions)
        {
            ReportUnused(unused, question.Head.Line);
            if (TryAdd(question))
            {
                usedTopics.Add(question.TopicSpan);
            }
        }

        // If none of a topic's questions could be read, nothing keeps its words.
        foreach (var topic in questions.Select(question => question.TopicSpan).Except(usedTopics).OfType<TextSpan>())
        {
            collector.AddUnused(new SourceText(topic.Line, topic.Source), UnusedReason.Heading);
        }

        ReportUnused(unused, int.MaxValue);
    }

    /// <summary>Lists the runs of spans that have no role.</summary>
    private static IEnumerable<(SourceText Source, UnusedReason Reason)> ListUnused(List<TextSpan> spans)
    {
        for (var start = 0; start < spans.Count; start++)
        {
            if (GetReason(spans[start]) is not { } reason)
            {
                continue;
            }

            var end = start + 1;
            while (end < spans.Count && reason != UnusedReason.Heading && GetReason(spans[end]) == reason)
            {
                end++;
            }

            var lines = spans[start..end].Select(span => span.FollowsBlankLine ? $"\n{span.Source}" : span.Source);
            yield return (new SourceText(spans[start].Line, string.Join('\n', lines).Trim()), reason);
            start = end - 1;
        }
    }

    private static UnusedReason? GetReason(TextSpan span) => span switch
    {
        { Role: not TextRole.Unused } or { Kind: SpanKind.Rule or SpanKind.SummaryEnd or SpanKind.FoldEnd } => null,
        { Kind: SpanKind.PageLink } => UnusedReason.PageLink,
        { IsHeading: true, EndsWithQuestionMark: false } => UnusedReason.Heading,
        _ => UnusedReason.BetweenQuestions,
    };

    /// <summary>Converting Markdown can drop words, as in a comment, so the collector looks for these.</summary>
    private static SourceText ToSource(TextSpan span)
    {
        var continuesOption = span is { Role: TextRole.Option, Kind: SpanKind.Text, IsListItem: false };
        var isCopied = (span.Role is TextRole.Prompt or TextRole.Explanation || continuesOption)
            && span.Text is not ['`' or '~', ..];
        var isNumber = span.Text.Length > 0 && !span.Text.Any(char.IsLetter);
        return new SourceText(span.Line, span.Source)
        {
            Content = isCopied && !isNumber && span.Kind != SpanKind.Code ? SourceSyntax.RemoveMarkup(span.Text) : "",
        };
    }

    private void ReportUnused(Queue<(SourceText Source, UnusedReason Reason)> unused, int line)
    {
        while (unused.TryPeek(out var text) && text.Source.Line < line)
        {
            collector.AddUnused(unused.Dequeue().Source, text.Reason);
        }
    }

    private bool TryAdd(TextQuestion question)
    {
        var line = question.Head.Line;
        var builder = new ItemBuilder(question, isMarkdown, what => collector.Note(line, what));
        var source = question.Spans.Where(span => span.Role != TextRole.Unused).Select(ToSource);
        return collector.Take(line, question.Head.Source, builder.Build, source);
    }
}
