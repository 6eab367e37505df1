using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.FreeText;
using Interview.Exchange.Items;
using Interview.Exchange.Prompts;

namespace Interview.Exchange.Fixing;

/// <summary>An imported question that can be corrected with a click, whatever its format was.</summary>
public sealed partial class FixableQuestion
{
    private const int MaxRubricPoints = 8;
    private const string Separator = "\n\n";

    private readonly Item _item;
    private readonly ImportDefaults _defaults;

    internal FixableQuestion(Item item, ImportDefaults defaults)
    {
        _item = item;
        _defaults = defaults;
    }

    public ImmutableArray<Doubt> Doubts => _item.Doubts;

    public bool LacksKey => _item.LacksKey;

    /// <summary>Whether its prompt says something like "Choose two".</summary>
    public bool AsksForSeveral => PromptSyntax.KeyCount.IsMatch(_item.Prompt);

    /// <summary>
    /// The sentences of its prompt and its answer. A prompt with gaps has none, because it holds its key.
    /// </summary>
    public IReadOnlyList<Sentence> Sentences => field ??= _item.Kind == ItemKind.Cloze
        ? []
        : [.. Sentence.Split(_item.Prompt, 0), .. Sentence.Split(Answer, AnswerOffset)];

    /// <summary>
    /// The points that a rubric of one line, such as "retries, backoff, jitter", could be split into.
    /// </summary>
    public string[] RubricPoints
    {
        get
        {
            var rubric = Sections.Split(_item.Explanation).GetValueOrDefault(Sections.Rubric);
            var isOneLine = _item.Kind == ItemKind.Open && rubric is ['*', ' ', ..]
                && !rubric.AsSpan(2).ContainsAny("\n(`*");
            var points = isOneLine ? rubric![2..].Split([", and ", ", ", "; "], StringSplitOptions.TrimEntries) : [];
            return points.Length is > 1 and <= MaxRubricPoints ? points : [];
        }
    }

    private string AnswerSection => _item.Kind == ItemKind.Open ? Sections.ModelAnswer : Sections.Why;

    private string Answer => Sections.Split(_item.Explanation).GetValueOrDefault(AnswerSection, "");

    private int AnswerOffset => _item.Prompt.Length + Separator.Length;

    /// <summary>
    /// Writes its file. One that lacks its key gets the first option, so that it can be parsed and shown.
    /// </summary>
    public string WriteForPreview(string id) => BankText.Write(LacksKey ? WithKey([0]) : _item, id, _defaults);

    /// <summary>Returns the corrected question and, after a split, the ones that follow it.</summary>
    public IEnumerable<FixableQuestion> Apply(QuestionFix fix)
    {
        var key = _item.Parts.Index().Where(part => part.Item.IsRight).Select(part => part.Index).ToHashSet();
        key.SymmetricExceptWith([fix.Position]);
        var items = fix.Kind switch
        {
            FixKind.SetKey => [PromptCheck.CheckKeyCount(WithKey([fix.Position]))],
            FixKind.ToggleKey => [PromptCheck.CheckKeyCount(WithKey(key))],
            FixKind.MakeAnswer => [Recheck(MoveToAnswer(fix.Position))],
            FixKind.MakePrompt => [Recheck(MoveToPrompt(fix.Position))],
            FixKind.Split => Split(fix.Position),
            FixKind.MakeWritten => [ToWritten()],
            _ => [_item with { Explanation = Sections.Set(
                _item.Explanation, Sections.Rubric, Sections.List(RubricPoints)) }],
        };
        return items.Select(item => new FixableQuestion(item, _defaults));
    }

    internal FixableQuestion Edit(Func<string, string> change) => new(
        _item with
        {
            Prompt = change(_item.Prompt),
            Explanation = change(_item.Explanation),
            Parts = [.. _item.Parts.Select(
                part => part with { Text = change(part.Text), Feedback = change(part.Feedback) })],
        },
        _defaults);

    /// <summary>Moving text settles the doubts about it, unless the new prompt raises another.</summary>
    private static Item Recheck(Item item)
    {
        var aboutKey = item.Doubts.RemoveAll(doubt => !item.IsChoice || !(doubt.IsAboutKey || doubt.IsAboutOption));
        var doubts = PromptCheck.AddDoubt(item with { Doubts = aboutKey }).Doubts;
        return item with { Doubts = [.. doubts.Distinct()] };
    }

    // Cutting a text in two can leave half of a line break, or of a pair of asterisks.
    private static string TrimCut(string markdown)
    {
        var text = markdown.Trim().TrimEnd('\\', ' ');
        text = text is [.., ' ', '-' or '–' or '—' or '→'] ? text[..^2] : text;
        return text.AsSpan().Count("**") % 2 == 1 ? text.Trim('*') : text;
    }

    private Item WithKey(HashSet<int> key) => _item with
    {
        Kind = key.Count > 1 ? ItemKind.MultipleChoice : ItemKind.SingleChoice,
        Parts = [.. _item.Parts.Select((part, index) => part with { IsRight = key.Contains(index) })],
        Doubts = [.. _item.Doubts.Where(doubt => !doubt.IsAboutKey), .. key.Count == 0 ? [Doubt.NoKey] : (Doubt[])[]],
    };

    private Item WithAnswer(string answer) =>
        _item with { Explanation = Sections.Set(_item.Explanation, AnswerSection, answer.Trim()) };

    private Item MoveToAnswer(int start)
    {
        // Of a remark in brackets, only the remark moves.
        var text = _item.Prompt[start..];
        var bracket = BracketRegex().Match(text);
        var moved = bracket.Success ? bracket.Groups["text"].Value : text;
        var answer = TrimCut(LabelRegex().Replace(moved, ""));
        var prompt = TrimCut(_item.Prompt[..start]) + (bracket.Success ? text[bracket.Length..] : "");
        var showsAnswer = PromptSyntax.AnswerLabel.IsMatch(_item.Title)
            || _item.Title.Contains(answer, StringComparison.Ordinal);
        return KindConverter.FitToAnswer(WithAnswer($"{answer}{Separator}{Answer}") with
        {
            Title = showsAnswer ? "" : _item.Title,
            Prompt = prompt.Trim(),
        });
    }

    private Item MoveToPrompt(int start)
    {
        var end = Sentences.FirstOrDefault(sentence => sentence.Start > start)?.Start - AnswerOffset ?? Answer.Length;
        return WithAnswer(Answer[end..]) with { Prompt = $"{_item.Prompt}{Separator}{TrimCut(Answer[..end])}" };
    }

    private IEnumerable<Item> Split(int start)
    {
        if (start < AnswerOffset)
        {
            // The options and the answer stay with the text that they follow.
            var first = new Item { Kind = ItemKind.Open, Title = _item.Title, Tags = _item.Tags, Line = _item.Line };
            var prompt = TextSyntax.Number.Replace(TextSyntax.Bullet.Replace(_item.Prompt[start..], ""), "${word}");
            return
            [
                Recheck(first with { Prompt = TrimCut(_item.Prompt[..start]) }),
                Recheck(_item with { Title = "", Prompt = SpanClassifier.RemoveEmphasis(prompt) }),
            ];
        }

        var rest = ReadQuestions(Answer[(start - AnswerOffset)..]);
        return rest.Select(item => PromptCheck.AddDoubt(item with { Tags = _item.Tags, Line = _item.Line }))
            .Prepend(Recheck(WithAnswer(TrimCut(Answer[..(start - AnswerOffset)]))));
    }

    /// <summary>
    /// Reads the rest of an answer as questions, or as one prompt if reading it would leave text unused.
    /// </summary>
    private static List<Item> ReadQuestions(string markdown)
    {
        var items = new List<Item>();
        var collector = new ImportCollector(add: item =>
        {
            items.Add(item with { Doubts = [.. item.Doubts.Select(doubt => doubt with { Line = 0 })] });
            return BankText.Write(item, "", new ImportDefaults());
        });
        var text = TypedEscapeRegex().Replace(markdown, "${kept}");
        var isMarked = SpanParser.Parse(text, isMarkdown: true)[0].IsMarked;
        new FreeTextReader(collector, isMarkdown: true).Read(isMarked ? text : $"Q: {text}");
        var isWhole = items.Count > 0 && !collector.Unused.Any() && collector.FirstSkipped is null;
        return isWhole ? items : [new Item { Kind = ItemKind.Open, Prompt = markdown }];
    }

    private Item ToWritten()
    {
        var parts = _item.Parts.Select((part, index) => $"{(char)('a' + index)}) {part.Text}");
        var why = Sections.Split(_item.Explanation).GetValueOrDefault(Sections.Why, "");
        return _item with
        {
            Kind = ItemKind.Open,
            Prompt = string.Join(Separator, parts.Prepend(_item.Prompt)),
            Parts = [],
            Explanation = Sections.Set(Sections.Set(_item.Explanation, Sections.Why, ""), Sections.ModelAnswer, why),
            Doubts = [],
        };
    }

    [GeneratedRegex(
        @"\A(\((?<text>([^()]|\([^()]*\))*)\)|\\?\[(?<text>[^\]]*?)\\?\])",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex BracketRegex();

    /// <summary>Matches the dash or the label that sets an answer off.</summary>
    [GeneratedRegex(
        @"\A(([-–—→=:\\]+>?\s+)|[ *_>#✅]*((\w+ )?(answers?( key)?|ans|solution|explanation|responses?|expected|correct"
            + @"|look(ing)? for|(?-i:A))[*_]*( ?[:：=]| [-–—] |\\?\n)|ans\."
            + @"|(the )?(\w+ )?(answer is|answers are):?)[*_]*\s*)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LabelRegex();

    /// <summary>Matches the escapes that keep typed line breaks, numbers, and bullets from being syntax.</summary>
    [GeneratedRegex(
        @"\\(?<kept>\n|[.)] |[-+] |\[[ x]\])", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TypedEscapeRegex();
}
