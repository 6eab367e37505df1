using Interview.Exchange.Items;
using Interview.Exchange.Prompts;

namespace Interview.Exchange.FreeText;

/// <summary>The spans of one question, each of which gets its role here.</summary>
internal sealed class TextQuestion(TextSpan head, string topic)
{
    // A prompt that starts below its number or title asks within this many lines.
    private const int MaxLinesBeforeAsking = 3;
    private const int MinWrappedLength = 60;

    private List<TextSpan> _body = [];

    public TextSpan Head => head;

    public string Topic => topic;

    public List<TextSpan> Spans { get; } = [head];

    public bool HasOtherStyle { get; init; }

    /// <summary>The span right above it, if that belongs to no question.</summary>
    public TextSpan? TextAbove { get; init; }

    /// <summary>The heading or name that its topic comes from, if it has one.</summary>
    public TextSpan? TopicSpan { get; init; }

    public TextChoice? Choice { get; private set; }

    /// <summary>The label of its written answer, if it has one.</summary>
    public TextSpan? AnswerLabel { get; private set; }

    /// <summary>The first span of an answer or an explanation that has no label.</summary>
    public TextSpan? UnlabeledText { get; private set; }

    /// <summary>The explanation's spans, by the name of their section.</summary>
    public List<(string Section, TextSpan Span)> Explanation { get; } = [];

    public List<Doubt> Doubts { get; } = [];

    public IEnumerable<TextSpan> Prompt => Spans.Where(span => span.Role == TextRole.Prompt);

    /// <summary>Whether it has options or a labeled answer.</summary>
    public bool IsAnswered => Choice is not null || AnswerLabel is not null;

    /// <summary>Lists the spans of its answer or explanation, without the notes for interviewers.</summary>
    public List<TextSpan> ListAnswer() =>
        [.. Explanation.Where(part => part.Section is Sections.ModelAnswer or Sections.Why).Select(part => part.Span)];

    /// <summary>Holds the question back because of a span, if there is one and it meets the condition.</summary>
    public void Hold(string reason, TextSpan? span, Func<TextSpan, bool>? condition = null)
    {
        if (span is not null && condition?.Invoke(span) != false)
        {
            Doubts.Add(new Doubt(reason, span.Source, span.Line) { IsAboutOption = span.Role == TextRole.Option });
        }
    }

    public void AssignRoles()
    {
        head.Role = TextRole.Prompt;
        FindBody();
        TakeNotes();
        Choice = TextChoice.Find(_body, this);
        if (Choice is null)
        {
            ReadWritten();
            return;
        }

        TakePrompt(_body.IndexOf(Choice.Options[0][0]));
        var rest = _body.FindAll(span => span.Role == TextRole.Unused && span.Kind != SpanKind.Detail);
        UnlabeledText = rest is [{ Kind: not SpanKind.Explanation, IsFolded: false } first, ..] ? first : null;
        TakeExplanation(rest, Sections.Why);
    }

    private static bool StartsPart(TextSpan span) =>
        span.Kind is SpanKind.Answer or SpanKind.Explanation or SpanKind.Notes || span.StartsOptions;

    private void FindBody()
    {
        // The end of a fold, or the last rule, ends the question unless a labeled part of it follows.
        var lastPart = Spans.FindLastIndex(StartsPart);
        var lastText = Spans.FindLastIndex(span => span.Kind is not (SpanKind.Rule or SpanKind.PageLink));
        var end = Spans.FindLastIndex(span => span.Kind == SpanKind.FoldEnd);
        if (end < lastPart || (head.Style.Marker != Marker.Summary && lastPart < 0))
        {
            var isUnderline = Spans is [_, { Kind: SpanKind.Rule, FollowsBlankLine: false }, ..];
            end = Spans.FindLastIndex(span => span.Kind == SpanKind.Rule);
            end = end > lastPart && end < lastText && !(isUnderline && end == 1) ? end : -1;
        }

        _body = Spans[1..(end < 0 ? Spans.Count : end)];
        if (head.Style.Marker == Marker.Summary && _body.Find(span => span.Kind == SpanKind.SummaryEnd) is { } label)
        {
            label.Kind = _body.Exists(span => span.StartsOptions) ? label.Kind : SpanKind.Answer;
        }

        foreach (var span in Spans.Where(span => span.Kind is SpanKind.Rule or SpanKind.SummaryEnd or SpanKind.FoldEnd))
        {
            span.Role = TextRole.Syntax;
        }

        _body.RemoveAll(span => span.Role == TextRole.Syntax || span.Kind == SpanKind.PageLink);
    }

    /// <summary>
    /// Takes labeled follow-ups, red flags, and rubric points, and a list of questions below the prompt.
    /// </summary>
    private void TakeNotes()
    {
        var items = _body.TakeWhile(span => span.IsListItem).ToList();
        var areFollowUps = items.Count(item => item.EndsWithQuestionMark) * 2 >= items.Count && head.Text.Length > 0
            && items.TrueForAll(item => item.Style != head.Style) && !_body.Exists(span => span.StartsOptions);
        Hold("This may be a question of its own", items.FirstOrDefault(), first =>
            areFollowUps && head.IsListItem && first.Style.Depth == 0);
        var section = areFollowUps ? Sections.FollowUps : null;
        var awaitsText = false;
        foreach (var span in _body)
        {
            if (span.Kind == SpanKind.Notes)
            {
                var label = TextSyntax.Notes.Match(span.Source.Trim()).Groups;
                section = label["followUps"].Success ? Sections.FollowUps : Sections.Rubric;
                section = label["redFlags"].Success ? Sections.RedFlags : section;
            }
            else if (!span.IsListItem && !(awaitsText && span.Kind == SpanKind.Text))
            {
                section = null;
            }

            awaitsText = span is { Kind: SpanKind.Notes, Text.Length: 0 };
            if (section is not null)
            {
                TakeExplanation([span], section);
            }
        }

        _body.RemoveAll(span => span.Role != TextRole.Unused);
    }

    private void ReadWritten()
    {
        // A lone "A:" answers a "Q:".
        var label = _body.FindIndex(span => span.Kind == SpanKind.Answer
            || (span.Kind == SpanKind.Option && span.Source.TrimStart(' ', '*', '-') is ['A', ':' or '.', ..]));
        if (label >= 0)
        {
            // A fold can hold a label of its own.
            while (_body[label].Text.Length == 0 && _body.ElementAtOrDefault(label + 1)?.Kind == SpanKind.Answer)
            {
                _body[label].Role = TextRole.Syntax;
                _body.RemoveAt(label);
            }

            AnswerLabel = _body[label];
            AnswerLabel.Kind = SpanKind.Answer;
            AnswerLabel.Text = AnswerLabel.Source is ['*', 'A', ..] ? AnswerLabel.Text.TrimEnd('*') : AnswerLabel.Text;
        }

        var start = label >= 0 ? label : CountPromptSpans();
        TakePrompt(start);
        var rest = _body.Skip(start).SkipWhile(span => span.Kind == SpanKind.Detail).ToList();
        UnlabeledText = label < 0 && rest is [{ Kind: not SpanKind.Explanation } first, ..] ? first : null;
        TakeExplanation(rest, Sections.ModelAnswer);
    }

    /// <summary>
    /// Without a label, what's below a line that asks is its answer, and what's below a title is a prompt.
    /// </summary>
    private int CountPromptSpans()
    {
        var prose = _body.Where(span => span.Kind != SpanKind.Code).Take(MaxLinesBeforeAsking);
        var asksBelow = !PromptSyntax.Asks(head.Text) && prose.Any(span => span.Asks && !span.IsHeading);
        if (head.Text.Length == 0 || asksBelow)
        {
            return _body.TakeWhile(span => span.Kind != SpanKind.Explanation).Count();
        }

        var previous = head;
        var count = 0;
        while (count < _body.Count && IsWrapped(previous, _body[count]))
        {
            previous = _body[count];
            count++;
        }

        return count;
    }

    /// <summary>Whether a line seems to go on with the sentence of the line above it.</summary>
    public static bool Continues(TextSpan above, TextSpan span) =>
        span is { IsPlain: true, FollowsBlankLine: false, Text: [>= 'a' and <= 'z', ..] }
        && above is { IsHeading: false, Text: [.., not ('.' or '?' or '!' or ':')] };

    /// <summary>Whether a line goes on with one that was too long to hold more.</summary>
    public static bool IsWrapped(TextSpan above, TextSpan span) =>
        Continues(above, span) && above.Source.Length >= MinWrappedLength;

    private void TakePrompt(int count)
    {
        foreach (var span in _body.Take(count).Where(span => span.Kind != SpanKind.Detail))
        {
            span.Role = TextRole.Prompt;
        }
    }

    private void TakeExplanation(List<TextSpan> spans, string section)
    {
        foreach (var span in spans)
        {
            span.Role = TextRole.Explanation;
            Explanation.Add((section, span));
        }
    }
}
