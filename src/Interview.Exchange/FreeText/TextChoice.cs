using Interview.Exchange.Items;
using Interview.Exchange.Prompts;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange.FreeText;

/// <summary>A question's options, and the key that its marks and its answer lines agree on.</summary>
internal sealed class TextChoice
{
    private readonly List<TextSpan> _body;
    private readonly TextQuestion _question;
    private readonly bool _allHaveCode;

    private TextChoice(List<TextSpan> body, List<TextSpan> options, TextQuestion question)
    {
        _body = body;
        _question = question;
        Marks = new OptionMarks(options);
        Texts = options[0].Kind == SpanKind.Task ? AnswerKey.RemoveLetters(Marks.Texts) : Marks.Texts;
        _allHaveCode = options.TrueForAll(
            option => body.ElementAtOrDefault(body.IndexOf(option) + 1) is { Kind: SpanKind.Code });
        Options = [.. options.Select((option, index) => TakeOption(option, options.ElementAtOrDefault(index + 1)))];
        var lines = ReadAnswerLines(options[0].Style.Marker == Marker.Number ? KeyStyle.OneBased : KeyStyle.Letter);
        Key = Combine(lines, options);
    }

    /// <summary>Each option's spans.</summary>
    public List<List<TextSpan>> Options { get; }

    /// <summary>Each option's first line, without its letter and its marks.</summary>
    public List<string> Texts { get; }

    public OptionMarks Marks { get; }

    /// <summary>The indexes of the correct options. It's empty if the text doesn't say.</summary>
    public int[] Key { get; }

    /// <summary>What follows the key in its line.</summary>
    public string Remark { get; private set; } = "";

    /// <summary>Returns null if a question's body has no options.</summary>
    public static TextChoice? Find(List<TextSpan> body, TextQuestion question)
    {
        var above = body.TakeWhile(span => span.Kind != SpanKind.Answer).ToList();
        var options = above.FindAll(span => span.Kind == SpanKind.Task);
        if (options.Count < 2)
        {
            options = [.. above.Where(span => span.Kind == SpanKind.Option).SkipWhile(span => span.Number != 1)
                .TakeWhile((span, index) => span.Number == index + 1)];
        }

        if (options.Count < 2)
        {
            options = FindListedOptions(body);
        }

        // Without a key, lettered lines that each ask something are the parts of one written question.
        var areParts = options.TrueForAll(option => option.Kind == SpanKind.Option && PromptSyntax.Asks(option.Text))
            && !body.Exists(IsKeyLine) && !new OptionMarks(options).Any;
        return options.Count < 2 || areParts ? null : new TextChoice(body, options, question);
    }

    private static bool IsIndented(TextSpan span, TextSpan option) =>
        SpanClassifier.GetIndent(span.Source) > SpanClassifier.GetIndent(option.Source);

    private static bool IsKeyLine(TextSpan span) => span.Kind is SpanKind.Answer or SpanKind.KeySentence;

    /// <summary>
    /// A plain list holds options if it has a mark, or if it ends at a key that names one of its items.
    /// </summary>
    private static List<TextSpan> FindListedOptions(List<TextSpan> body)
    {
        var end = body.FindIndex(span => IsKeyLine(span) || span.Kind == SpanKind.Explanation);
        var above = end < 0 ? body : body[..end];
        var items = above.AsEnumerable().Reverse().TakeWhile(span => span.IsListItem && span.Style == above[^1].Style)
            .Reverse().ToList();
        var marks = new OptionMarks(items);
        if (items.Count < 2 || marks.Sure.Length > 0
            || (marks.Bold.Length > 0 && items.Count == above.Count && end < 0))
        {
            return items;
        }

        var key = end < 0 ? null : body.Skip(end).FirstOrDefault(span => span.Text.Length > 0)?.Text;
        var namesItem = key is not null && Enum.GetValues<KeyStyle>().Any(
            style => AnswerKey.Read(key, marks.Texts, style) is { Indexes.Length: > 0, Rest.Length: 0 });
        return namesItem && IsKeyLine(body[end]) ? items : [];
    }

    private List<TextSpan> TakeOption(TextSpan option, TextSpan? next)
    {
        var below = _body.Skip(_body.IndexOf(option) + 1).TakeWhile(span => span != next && !IsKeyLine(span)).ToList();
        var spans = new List<TextSpan> { option };
        foreach (var span in below)
        {
            var previous = spans[^1];
            var isCode = span.Kind == SpanKind.Code
                && (_allHaveCode || previous.Kind == SpanKind.Code || IsIndented(span, option));
            var isSure = isCode || (previous == option && option.Text.Length == 0)
                || TextQuestion.IsWrapped(previous, span);
            if (!isSure && next is null)
            {
                break;
            }

            span.Role = TextRole.Option;
            _question.Hold("This text is between two options", span, _ => !isSure && previous == option);
            spans.Add(span);
        }

        option.Role = TextRole.Option;
        return spans;
    }

    /// <summary>Returns the options that the answer lines name, or null if there's no such line.</summary>
    private List<int>? ReadAnswerLines(KeyStyle style)
    {
        var rest = _body[(_body.IndexOf(Options[^1][^1]) + 1)..];
        var start = rest.FindIndex(IsKeyLine);
        // Below a marked option, "The answer is a log, because…" only explains it.
        if (start < 0 || (Marks.Sure.Length > 0 && rest[start] is { Kind: SpanKind.KeySentence } sentence
            && AnswerKey.Parse(sentence.Text, Texts, style) is null))
        {
            return null;
        }

        var gap = rest.Take(start).FirstOrDefault(span => span.Kind != SpanKind.Detail);
        _question.Hold("This text is between the options and the key", gap, span => span.Kind != SpanKind.Explanation);
        var key = new List<int>();
        var isFirst = true;
        foreach (var span in rest.Skip(start))
        {
            var continuesKey = !span.FollowsBlankLine && (IsKeyLine(span) || IsBareOption(span));
            var isListed = !span.FollowsBlankLine && span.IsListItem && rest[start].Text.Length == 0;
            if (!isFirst && !continuesKey && !isListed)
            {
                break;
            }

            span.Role = TextRole.Key;
            if (span.Text.Length > 0 || span.Kind == SpanKind.Option)
            {
                key.AddRange(ReadKey(span, style));
                isFirst = false;
            }
        }

        var other = rest.Find(span => span.Role == TextRole.Unused && IsKeyLine(span)
            && AnswerKey.Read(span.Text, Texts, style).Indexes.Except(key).Any());
        HoldForKey("This line gives another key", other);
        HoldForKey(
            "This names every option, so it may give their order", key.Count >= Texts.Count ? rest[start] : null);
        return key;
    }

    /// <summary>Whether a line repeats an option, and says nothing about it.</summary>
    private bool IsBareOption(TextSpan span) =>
        span.Kind == SpanKind.Option
            && AnswerKey.Parse($"{(char)('A' + span.Number! - 1)}) {span.Text}", Texts, KeyStyle.Letter) is not null;

    private int[] ReadKey(TextSpan span, KeyStyle style)
    {
        var text = IsKeyLine(span) || span.IsPlain ? span.Text : span.Source.TrimStart(' ', '\t', '-', '*');
        var byLabel = AnswerKey.Read(text, Texts.ConvertAll(option => option.Length > 0 ? option : "…"), style);
        var byText = AnswerKey.Parse(text, Texts, KeyStyle.Text);
        var isWhole = byLabel is { Indexes.Length: > 0, Rest.Length: 0 };
        var isLetter = Options[0][0].Kind == SpanKind.Option && text.Trim('.', ')', '*').Length == 1;
        if (isWhole && byText is not null && !byText.SequenceEqual(byLabel.Indexes) && !isLetter)
        {
            HoldForKey("This key fits two options", span);
            return [];
        }

        if (isWhole || byText is not null)
        {
            return isWhole ? byLabel.Indexes : byText!;
        }

        if (AnswerKey.Parse(text, Texts, KeyStyle.OneBased) is { } byPosition)
        {
            HoldForKey("The options have no numbers, so 1 was read as the first", span);
            return byPosition;
        }

        if (!byLabel.IsExplained)
        {
            HoldForKey(byLabel.Indexes.Length > 0 ? AnswerKey.PartlyRead : AnswerKey.NotRead, span);
        }

        Remark = $"{Remark}\n\n{(byLabel.Indexes.Length > 0 ? byLabel.Rest : text)}".Trim();
        return byLabel.Indexes;
    }

    private int[] Combine(List<int>? lines, List<TextSpan> options)
    {
        var marked = Marks.Sure.Union(Marks.Bold).Union(Marks.Starred).Order().ToArray();
        var key = lines is null or [] ? marked : [.. lines.Distinct().Order()];
        if (marked.Length > 0 && !key.SequenceEqual(marked))
        {
            HoldForKey("The key names other options than the marks do", options[marked[0]]);
        }
        else if (lines is null && options[0].IsListItem && Marks.Sure.Length == 0)
        {
            HoldForKey("The bold item may be a key, or part of a written answer", options[marked[0]]);
        }
        else if (key.Length == 0 && !_question.Doubts.Exists(doubt => doubt.IsAboutKey))
        {
            _question.Doubts.Add(Doubt.NoKey);
        }

        return key;
    }

    private void HoldForKey(string reason, TextSpan? span)
    {
        if (span is not null)
        {
            _question.Doubts.Add(new Doubt(reason, span.Source, span.Line) { IsAboutKey = true });
        }
    }
}
