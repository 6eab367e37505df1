using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Prompts;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Reads one question of a Markdown list: its prompt, its options if it has any, and its answer.</summary>
internal sealed class ListQuestion(int lineNumber, ImportCollector collector)
{
    private const int MaxPromptLines = 3;

    private List<(string Text, bool IsCode)> _lines = [];
    private StarredOptions _stars = new([]);
    private bool _isPromptBelow;
    private bool _hasRubric;

    /// <summary>Whether most of the list's questions are a title with the prompt below it.</summary>
    public bool ListHasTitles { get; init; }

    public static bool IsOption(string line) =>
        ListSyntax.TaskOptionRegex().IsMatch(line) || ListSyntax.LetterOptionRegex().IsMatch(line);

    public static bool IsLabel(string line) =>
        ListSyntax.AnswerLabelRegex().IsMatch(RemoveFoldTags(line))
        || ListSyntax.ExplanationLabelRegex().IsMatch(RemoveFoldTags(line));

    public Item Read(ListMarker marker, string[] body)
    {
        var prompt = marker.Text;
        if (marker.Style == ListMarker.Summary)
        {
            var halves = string.Join('\n', body.Prepend(prompt)).Split("</summary>", 2);
            prompt = halves[0];
            body = $"</summary>{halves.ElementAtOrDefault(1)}".Split('\n');
        }

        if (ListSyntax.InlineAnswerRegex().Match(prompt) is { Success: true } label)
        {
            body = [$"Answer: {GetInlineAnswer(prompt, label)}", .. body];
            prompt = prompt[..label.Index] + label.Groups["end"].Value;
        }

        _lines = [.. ListSyntax.MarkCode(body)
            .Where(line => line.IsCode || !ListSyntax.NavigationRegex().IsMatch(line.Text))
            .Select(line => line.IsCode ? line : (RemoveFoldTags(line.Text), false))];
        var notes = InterviewerNotes.Take(_lines);
        _hasRubric = notes.Contains(Sections.Rubric);
        _isPromptBelow = prompt.Length == 0 || (marker.CanIntroducePrompt && HasPromptBelow());
        var item = _isPromptBelow && marker.LooksLikeTitle ? ReadTitled(prompt) : ReadQuestion(prompt);
        foreach (var section in notes)
        {
            var list = Sections.List(section.Select(Convert));
            item = item with { Explanation = Sections.Set(item.Explanation, section.Key, list) };
        }

        return item;
    }

    private static string GetInlineAnswer(string line, Match label)
    {
        var answer = line[(label.Index + label.Length)..].Trim();
        var isBold = label.Groups["bold"].Success && !label.Value.EndsWith('*');
        return isBold ? answer.TrimEnd('*') : answer;
    }

    private bool HasPromptBelow()
    {
        var prose = _lines.Where(line => !line.IsCode && !string.IsNullOrWhiteSpace(line.Text))
            .Select(line => line.Text.TrimEnd(' ', '*', '_'))
            .TakeWhile(line => !IsOption(line) && !IsLabel(line))
            .ToList();
        return prose.Count > 0 && (ListHasTitles || (prose.Count <= MaxPromptLines && prose[^1].EndsWith('?')));
    }

    private Item ReadTitled(string title)
    {
        var item = ReadQuestion("") with { Title = Markdown.ToPlain(Convert(title)) };
        if (item.Kind == ItemKind.Open && !PromptSyntax.Request.IsMatch(item.Prompt))
        {
            collector.Note(
                lineNumber,
                $"The text below {ImportCollector.QuoteName(title)} became its prompt, but doesn't seem to ask "
                + "anything. If it's the answer, start it with \"Answer:\".");
        }

        return item;
    }

    /// <summary>Removes the labels, and returns where the answer starts.</summary>
    private int TakeAnswerLabels()
    {
        var labels = FindAnswerLabels();
        foreach (var label in labels)
        {
            _lines[label.Index] = (label.Match.Groups["text"].Value, false);
        }

        return labels.Count > 0 ? labels[0].Index : _lines.Count;
    }

    private List<(int Index, Match Match)> FindAnswerLabels()
    {
        var labels = Find(ListSyntax.AnswerLabelRegex());
        if (labels.Count > 0)
        {
            WarnOfQuestionBetween(labels[0].Index, labels[^1].Index);
            return labels;
        }

        return [.. Find(ListSyntax.KeySentenceRegex()).Take(1).Where(key => FollowsOptions(key.Index, key.Match))];

        bool FollowsOptions(int index, Match key) =>
            FindLetteredOptions(index).Count > 1 || FindNumberedOptions(index, key.Groups["text"].Value).Count > 1;
    }

    private void WarnOfQuestionBetween(int firstLabel, int lastLabel)
    {
        var question = _lines[firstLabel..lastLabel].Skip(1)
            .FirstOrDefault(line => !line.IsCode && line.Text.TrimEnd(' ', '*', '_').EndsWith('?')).Text;
        if (question is not null)
        {
            collector.Note(
                lineNumber, $"{ImportCollector.QuoteName(question)} and its answer were read as part of this answer.");
        }
    }

    private Item ReadQuestion(string prompt)
    {
        var answerStart = TakeAnswerLabels();
        var hasLabel = answerStart < _lines.Count;
        var options = FindOptions(answerStart);
        _stars = new StarredOptions(options.ConvertAll(option => option.Match));
        var hasKey = hasLabel || (options.Count > 1 && options.Exists(option => IsMarked(option.Match)));
        var isLetteredWithoutKey = !hasKey && options.Count > 0 && options[0].Match.Groups["letter"].Success;

        var areParts = options.Count > 1 && options.TrueForAll(option => Asks(option.Match));
        if (_isPromptBelow && isLetteredWithoutKey && areParts)
        {
            return ReadWithoutOptions(prompt, answerStart);
        }

        // Without a key, lettered points after several lines of prose are part of a written answer.
        if (isLetteredWithoutKey && !_isPromptBelow && CountProseLinesBefore(options[0].Index) > MaxPromptLines)
        {
            var name = ImportCollector.QuoteName(prompt);
            collector.Note(lineNumber, $"The lettered list in {name} was read as part of its answer.");
            return ReadWithoutOptions(prompt, answerStart: 0);
        }

        if (options.Count > 1)
        {
            return ReadChoice(prompt, options, answerStart);
        }

        // A lone "A:" is the answer to a "Q:".
        if (isLetteredWithoutKey)
        {
            var (index, only) = options[0];
            _lines[index] = (_stars.GetText(only), false);
            return ReadWithoutOptions(prompt, index);
        }

        return ReadWithoutOptions(prompt, hasLabel || _isPromptBelow ? answerStart : 0);
    }

    private static bool Asks(Match option) => PromptSyntax.Request.IsMatch(option.Groups["text"].Value);

    private int CountProseLinesBefore(int end) => _lines.Take(end).Count(line => !line.IsCode && line.Text.Length > 0);

    private static string RemoveFoldTags(string line)
    {
        var text = ListSyntax.FoldTagsRegex().Replace(line, " ");
        return text == line ? line : text.Trim();
    }

    private List<(int Index, Match Match)> FindOptions(int end)
    {
        var tasks = Find(ListSyntax.TaskOptionRegex()).FindAll(option => option.Index < end);
        if (tasks.Count > 1)
        {
            return tasks;
        }

        var lettered = FindLetteredOptions(end);
        if (lettered.Count > 0)
        {
            return lettered;
        }

        var marked = FindMarkedOptions(end);
        return marked.Count > 0 ? marked : FindNumberedOptions(end, Join(end..).Split('\n')[0]);
    }

    /// <summary>Any unbroken list right below the prompt holds options if an item is marked "(correct)".</summary>
    private List<(int Index, Match Match)> FindMarkedOptions(int end)
    {
        var items = Find(ListSyntax.ListItemRegex()).FindAll(item => item.Index < end);
        if (items.Count < 2 || !items.Exists(item => HasCorrectMark(item.Match.Value)))
        {
            return [];
        }

        var linesAbove = CountProseLinesBefore(items[0].Index);
        var isUnbroken = CountProseLinesBefore(items[^1].Index + 1) - linesAbove == items.Count;
        return isUnbroken && (_isPromptBelow || linesAbove == 0) ? items : [];
    }

    private bool IsMarked(Match option) =>
        option.Groups["mark"].Value is "x" or "X" || _stars.IsMarked(option) || HasCorrectMark(option.Value);

    private static bool HasCorrectMark(string option) => ListSyntax.CorrectMarkRegex().IsMatch(option);

    private static string RemoveMark(string option)
    {
        var text = ListSyntax.CorrectMarkRegex().Replace(option, "${bold}");

        // Bold would give the answer away, too.
        if (text != option && text.Split("**") is ["", var bold, ""])
        {
            return bold;
        }

        return ListSyntax.WrongMarkRegex().Replace(text, "");
    }

    private List<(int Index, Match Match)> FindLetteredOptions(int end) => [.. Find(ListSyntax.LetterOptionRegex())
        .TakeWhile((option, position) => option.Index < end && GetLetter(option.Match) == 'A' + position)];

    /// <summary>Numbered lines are options only if they end the question, and the key names one of them.</summary>
    private List<(int Index, Match Match)> FindNumberedOptions(int end, string key)
    {
        var options = Find(ListSyntax.NumberOptionRegex())
            .TakeWhile((line, position) => line.Index < end && line.Match.Groups["number"].Value[0] == '1' + position)
            .ToList();
        if (key.Length == 0 || options.Count < 2 || Join((options[^1].Index + 1)..end).Length > 0)
        {
            return [];
        }

        var texts = options.ConvertAll(option => option.Match.Groups["text"].Value.Trim());
        return ListKey.ParseNumbered(RemoveBold(key), texts) is null ? [] : options;
    }

    private static string RemoveBold(string key) => key.Replace("**", "", StringComparison.Ordinal).Trim();

    private static char GetLetter(Match option) => char.ToUpperInvariant(option.Groups["letter"].Value[0]);

    private Item ReadWithoutOptions(string prompt, int answerStart)
    {
        var reader = new ListAnswer(Convert, what => collector.Note(lineNumber, what)) { HasRubric = _hasRubric };
        return reader.Read($"{prompt}\n\n{Join(..answerStart)}".Trim(), Join(answerStart..)) with { Line = lineNumber };
    }

    private Item ReadChoice(string prompt, List<(int Index, Match Match)> options, int answerStart)
    {
        var end = FindEndOfOptions(options[^2].Index, options[^1].Index, answerStart);
        var optionEnds = options.Skip(1).Select(option => option.Index).Append(end);
        var texts = options.Zip(optionEnds, GetOptionText).ToList();
        var correct = Enumerable.Range(0, options.Count)
            .Where(index => IsMarked(options[index].Match) || texts[index].Contains('✅'))
            .Union(Enumerable.Range(0, options.Count).Where(index => HasCorrectMark(texts[index])))
            .ToArray();
        texts = texts.ConvertAll(RemoveMark);
        var areNumbered = options[0].Match.Groups["number"].Success;
        Func<string, List<string>, int[]?> parse = areNumbered ? ListKey.ParseNumbered : ListKey.ParseLettered;
        if (correct.Length == 0)
        {
            correct = TakeKey(answerStart, texts, parse);
        }
        else if (parse(RemoveBold(Join(answerStart..).Split('\n')[0]), texts)?.Except(correct).Any() == true)
        {
            var name = ImportCollector.QuoteName(prompt);
            collector.Note(lineNumber, $"{name} marks one option, but its answer names another. The mark was used.");
        }

        var parts = texts.Select((text, index) => new ItemPart(ConvertOption(text), correct.Contains(index)));
        return new Item
        {
            Kind = correct.Length > 1 ? ItemKind.MultipleChoice : ItemKind.SingleChoice,
            Line = lineNumber,
            Prompt = Convert($"{prompt}\n\n{Join(..options[0].Index)}"),
            Parts = [.. parts.Where(part => part.Text.Length > 0 || part.IsRight)],
            Explanation = Convert(ListSyntax.ExplanationLabelRegex().Replace(Join(end..), "")),
        };
    }

    private string GetOptionText((int Index, Match Match) option, int end)
    {
        var groups = option.Match.Groups;
        var text = _stars.GetText(option.Match);
        var boldContinuesPastLetter = groups["bold"].Success && !groups["end"].Success;
        if (boldContinuesPastLetter)
        {
            text = text.Replace("**", "", StringComparison.Ordinal);
        }

        if (_stars.IsMarked(option.Match) && _stars.IsItalic(option.Match))
        {
            var name = ImportCollector.QuoteName(text);
            collector.Note(lineNumber, $"The star after {name} was read as italics. If it's text, add it back.");
        }

        return $"{text}\n{Join((option.Index + 1)..end)}".Trim();
    }

    // What follows the last option is the explanation, unless the previous option continues below its line, too.
    private int FindEndOfOptions(int previous, int last, int limit)
    {
        var end = last + 1;
        if (Join((previous + 1)..last).Length == 0)
        {
            var indent = GetIndent(_lines[last].Text);

            // A more deeply indented line that starts in lowercase is the rest of a wrapped option.
            SkipWhile(line => GetIndent(line.Text) > indent && line.Text.TrimStart() is [>= 'a' and <= 'z', ..]);
            return end;
        }

        SkipWhile(line => string.IsNullOrWhiteSpace(line.Text));
        SkipWhile(line => line.IsCode || !(string.IsNullOrWhiteSpace(line.Text) || IsLabel(line.Text)));
        return end;

        void SkipWhile(Predicate<(string Text, bool IsCode)> condition)
        {
            while (end < limit && condition(_lines[end]))
            {
                end++;
            }
        }
    }

    private int[] TakeKey(int answerStart, List<string> options, Func<string, List<string>, int[]?> parse)
    {
        var index = _lines.FindIndex(answerStart, line => !string.IsNullOrWhiteSpace(line.Text));
        if (index < 0)
        {
            throw new UnreadableException("No option is marked as correct. Use [x], or add a line like \"Answer: B\".");
        }

        var key = RemoveBold(_lines[index].Text);
        var correct = parse(key, options) ?? throw new UnreadableException(DescribeWrongKey(key));

        // A line that's longer than the key also explains it.
        if (key.Length <= correct.Sum(option => options[option].Length + "(A) ".Length))
        {
            _lines[index] = ("", false);
        }

        return correct;
    }

    private static string DescribeWrongKey(string key) => ListSyntax.EndKeyEntryRegex().IsMatch(key)
        ? "It's followed by a key for several questions. Give each answer its own line, with its question's number."
        : $"The answer {ImportCollector.QuoteName(key)} doesn't match an option.";

    private List<(int Index, Match Match)> Find(Regex pattern) =>
        [.. _lines.Select((line, index) => (index, Match: line.IsCode ? Match.Empty : pattern.Match(line.Text)))
            .Where(line => line.Match.Success)];

    private static int GetIndent(string line) => line.Length - line.AsSpan().TrimStart().Length;

    // Text below a list item is indented, which would make it a code block on its own.
    private string Join(Range range)
    {
        var lines = _lines[range].Select(line => line.Text).SkipWhile(string.IsNullOrWhiteSpace).ToList();
        var indent = GetIndent(lines.FirstOrDefault(""));
        return string.Join('\n', lines.Select(line => line[Math.Min(indent, GetIndent(line))..])).Trim();
    }

    // In an option, a tag or a leading sign is usually the answer itself.
    private string ConvertOption(string text)
    {
        text = text.Replace("✅", "", StringComparison.Ordinal).Trim();
        var hasBlocks = text.Contains('\n') || text.Contains("![", StringComparison.Ordinal);
        var converted = hasBlocks ? Convert(text) : Markdown.Of(Escaping.EscapeLineStart(text));
        return converted.Length > 0 ? converted : Markdown.FromPlain(text);
    }

    private string Convert(string text) =>
        ForeignMarkdown.FromDocument(text.Trim(), what => collector.Note(lineNumber, what));
}
