using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Prompts;

/// <summary>Finds an answer, or another question, in what candidates would read. It works for any format.</summary>
internal sealed class PromptCheck
{
    private readonly Item _item;
    private readonly Func<Item, string> _write;
    private readonly string _prompt;
    private readonly string _prose;

    /// <summary>Prepares to check a question.</summary>
    /// <param name="write">Writes the file of a corrected question.</param>
    public PromptCheck(Item item, Func<Item, string> write)
    {
        _item = item;
        _write = write;
        _prompt = item.File is null ? item.Prompt : AskedText.Parse(item.File).Prompt;
        _prose = PromptSyntax.MaskExhibits(_prompt);
    }

    /// <summary>Returns null if the prompt looks right.</summary>
    public PromptWarning? FindWarning() =>
        FindOtherQuestion() ?? FindLabeledAnswer() ?? FindMarkedOption() ?? FindOptions() ?? FindUnlabeledAnswer();

    private static string Quote(string markdown) => ImportCollector.QuoteName(Escaping.Unescape(
        markdown.Replace("**", "", StringComparison.Ordinal).Replace("\\\n", " ", StringComparison.Ordinal)));

    // Cutting a text in two can leave half of a line break, or of a pair of asterisks.
    private static string TrimCut(string markdown)
    {
        var text = markdown.Trim().TrimEnd('\\', ' ', '-', '–', '—', '→');
        var hasUnpairedBold = text.AsSpan().Count("**") % 2 == 1;
        return hasUnpairedBold ? text.Trim('*') : text;
    }

    private PromptWarning? FindOtherQuestion()
    {
        var match = ListOtherQuestions().FirstOrDefault(match => match.Success);
        if (match is null)
        {
            return null;
        }

        var text = _prompt[match.Groups["text"].Index..];
        return new PromptWarning($"The prompt seems to contain another question: {Quote(text)}");
    }

    private IEnumerable<Match> ListOtherQuestions()
    {
        yield return PromptSyntax.LabeledQuestion.Match(_prose);
        yield return PromptSyntax.QuestionList.Match(_prose);

        var second = PromptSyntax.SecondQuestion.Match(_prose);
        if (second.Success && IsStatement(second.Groups["between"].Value))
        {
            yield return second;
        }

        // The parts of one question count up from 1.
        var previous = 0;
        foreach (Match item in PromptSyntax.NumberedItem.Matches(_prose))
        {
            var number = int.Parse(item.Groups["number"].Value, CultureInfo.InvariantCulture);
            if (number > previous + 1 && _prose.AsSpan(item.Index + item.Length).StartsWith('?'))
            {
                yield return item;
            }

            previous = number;
        }
    }

    private static bool IsStatement(string text) =>
        text.Any(char.IsLetter) && !PromptSyntax.Request.IsMatch(text) && !PromptSyntax.Instruction.IsMatch(text);

    private PromptWarning? FindLabeledAnswer()
    {
        var match = PromptSyntax.AnswerLabel.Match(_prose);
        if (!match.Success && !_prose.Contains("B:", StringComparison.Ordinal))
        {
            match = PromptSyntax.ShortAnswerLabel.Match(_prose);
        }

        if (!match.Success)
        {
            return null;
        }

        var label = match.Groups["label"];
        var answerStart = label.Index + label.Length;
        var open = match.Groups["open"];
        if (open.Success && FindClosingBracket(answerStart) is { } close)
        {
            return WarnOfAnswer(open.Index..(close + 1), answerStart..close);
        }

        return WarnOfAnswer(label.Index.., answerStart..);
    }

    private int? FindClosingBracket(int start)
    {
        var depth = 1;
        for (var index = start; index < _prose.Length; index++)
        {
            depth += _prose[index] switch
            {
                '(' or '[' => 1,
                ')' or ']' => -1,
                _ => 0,
            };
            if (depth == 0)
            {
                return index;
            }
        }

        return null;
    }

    private PromptWarning? FindMarkedOption()
    {
        // A check mark that opens a prompt is decoration.
        var lines = _prose.TrimStart('✅', '✔', '✓').Split('\n');
        var options = _item.Parts.Select(part => PromptSyntax.MaskExhibits(part.Text));
        var marked = lines.Concat(options).FirstOrDefault(text => PromptSyntax.CorrectMark.IsMatch(text));
        return marked is null ? null : new PromptWarning($"The question seems to show its answer: {Quote(marked)}");
    }

    private PromptWarning? FindOptions()
    {
        var answer = _item.Kind == ItemKind.Open
            ? Sections.Split(_item.Explanation).GetValueOrDefault(Sections.ModelAnswer, "")
            : "";
        if (!PromptSyntax.LetterKey.IsMatch(answer) || !PromptSyntax.LetteredOptions.IsMatch(_prompt))
        {
            return null;
        }

        return new PromptWarning(
            "The prompt seems to contain its options. Give each its own line or column, with letters in order.");
    }

    private PromptWarning? FindUnlabeledAnswer()
    {
        if (_item.Kind != ItemKind.Open || _item.Explanation.Contains(Sections.ModelAnswer, StringComparison.Ordinal))
        {
            return null;
        }

        if (PromptSyntax.SetOffAnswer.Match(_prose) is { Success: true, Groups: var groups })
        {
            var answer = groups["answer"];
            return WarnOfAnswer(groups["text"].Index.., answer.Index..(answer.Index + answer.Length));
        }

        var text = PromptSyntax.TextAfterQuestion.Match(_prose).Groups["text"];

        // Masked code is all zeros, so a number is looked for in the prompt itself.
        var isAnswer = IsStatement(text.Value) || _prompt.Substring(text.Index, text.Length) is [>= '0' and <= '9', ..];
        return isAnswer ? WarnOfAnswer(text.Index.., text.Index..) : null;
    }

    private static bool ShowsAnswer(string title, string answer) =>
        PromptSyntax.AnswerLabel.IsMatch(title) || title.Contains(answer, StringComparison.Ordinal);

    private PromptWarning WarnOfAnswer(Range removed, Range answer)
    {
        var message = $"The prompt seems to contain its answer: {Quote(_prompt[removed])}";
        var prompt = TrimCut(_prompt[..removed.Start]) + _prompt[removed.End..];
        if (_item.File is not null || string.IsNullOrWhiteSpace(prompt))
        {
            return new PromptWarning(message);
        }

        var section = _item.Kind == ItemKind.Open ? Sections.ModelAnswer : Sections.Why;
        var text = $"{TrimCut(_prompt[answer])}\n\n{Sections.Split(_item.Explanation).GetValueOrDefault(section)}";
        var corrected = _item with
        {
            Title = ShowsAnswer(_item.Title, _prompt[answer]) ? "" : _item.Title,
            Prompt = prompt.Trim(),
            Explanation = Sections.Set(_item.Explanation, section, text.Trim()),
        };
        var rest = PromptSyntax.MaskExhibits(prompt);
        var stillHasAnswer = PromptSyntax.AnswerLabel.IsMatch(rest) || PromptSyntax.CorrectMark.IsMatch(rest);
        return new PromptWarning(message, stillHasAnswer ? null : _write(KindConverter.FitToAnswer(corrected)));
    }
}
