using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Interview.Exchange.Prompts;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Aiken;

/// <summary>Reads Aiken. Lines are trimmed, and the answer may name several options.</summary>
internal sealed partial class AikenReader(ImportCollector collector)
{
    private readonly List<string> _prompt = [];
    private readonly List<(char Letter, string Text)> _options = [];
    private readonly List<SourceText> _source = [];
    private int _firstLine;

    public void Read(string text)
    {
        var lines = new TextLines(text) { IsTrimmed = true };
        for (var index = 0; index < lines.Length; index++)
        {
            var number = index + 1;
            var line = lines[index];
            if (AnswerRegex().Match(line) is { Success: true } answer && IsAnswer(line))
            {
                var remarks = AikenRemarks.ReadAfter(lines, index);
                var key = answer.Groups["letter"].Value;
                _source.Add(new SourceText(number, line) { Content = key });
                _source.AddRange(AikenRemarks.ListSource(remarks, number + 1));
                FinishQuestion(key, number, remarks);
                index += remarks.Length;
            }
            else if (_prompt.Count > 0 && OptionRegex().Match(line) is { Success: true } option && IsOption(option))
            {
                if (_options.Count == 0)
                {
                    SeparateEarlierBlocks();
                }

                _options.Add((char.ToUpperInvariant(line[0]), option.Groups["text"].Value));
                _source.Add(new SourceText(number, line));
            }
            else if (line.Length > 0)
            {
                AddPromptLine(line, number);
            }
        }

        if (_prompt.Count > 0)
        {
            collector.Skip(
                _firstLine, _prompt[0], $"This question is missing the line \"{AikenFormat.Answer}\".", _source);
        }
    }

    // A prompt may also begin with "Answer:", so before any option, only the uppercase form is an answer line.
    private bool IsAnswer(string line) =>
        _options.Count > 0 || line.StartsWith(AikenFormat.Answer, StringComparison.Ordinal);

    // "U.S." or a lowercase letter starts an option only if it's the next letter in sequence.
    private bool IsOption(Match option) =>
        (option.Groups["blank"].Length > 0 && char.IsUpper(option.Value[0]))
        || char.ToUpperInvariant(option.Value[0]) == AikenFormat.Letter(_options.Count);

    private void AddPromptLine(string line, int number)
    {
        if (_options.Count > 0)
        {
            collector.Skip(
                number,
                _prompt[0],
                $"The options must be followed by \"{AikenFormat.Answer}\" and a letter. Each option must be "
                + "on one line.",
                _source);
            Clear();
        }

        if (_prompt.Count == 0)
        {
            _firstLine = number;
        }

        _prompt.Add(line);
        _source.Add(new SourceText(number, line));
    }

    // Text above a blank line is either the start of this prompt, or a question that has no options.
    private void SeparateEarlierBlocks()
    {
        var start = Enumerable.Range(1, _prompt.Count - 1)
            .LastOrDefault(index => _source[index].Line > _source[index - 1].Line + 1);
        if (start == 0)
        {
            return;
        }

        if (!Asks(_prompt[..start]) || !(Asks(_prompt[start..]) || _prompt[^1].EndsWith(':')))
        {
            collector.Note(
                _firstLine,
                $"{ImportCollector.QuoteName(_prompt[0])} and the text after the blank line were read as one prompt.");
            return;
        }

        collector.Skip(_firstLine, _prompt[0], "It has no options, unlike the other questions.", _source[..start]);
        _prompt.RemoveRange(0, start);
        _source.RemoveRange(0, start);
        _firstLine = _source[0].Line;
    }

    private static bool Asks(List<string> lines) => lines.Exists(line => PromptSyntax.Request.IsMatch(line));

    private void FinishQuestion(string answer, int number, string[] remarks)
    {
        collector.Take(_firstLine, _prompt.FirstOrDefault(""), () => ReadItem(answer, number, remarks), _source);
        Clear();
    }

    private Item ReadItem(string answer, int number, string[] remarks)
    {
        var letters = ParseLetters(answer).Distinct();
        var right = letters.Select(letter => _options.FindIndex(option => option.Letter == letter)).ToHashSet();
        if (right.Count == 0 || right.Contains(-1))
        {
            throw new UnreadableException($"The answer \"{answer}\" is not the letter of an option.", number);
        }

        var parts = _options.Select(
            (option, index) => new ItemPart(Markdown.FromPlain(option.Text), right.Contains(index)));
        return new Item
        {
            Kind = right.Count == 1 ? ItemKind.SingleChoice : ItemKind.MultipleChoice,
            Line = _firstLine,
            Prompt = Markdown.FromPlain(string.Join(' ', _prompt)),
            Explanation = AikenRemarks.Explanation(remarks, number + 1, collector),
            Parts = [.. parts],
        };
    }

    // "A, C" and "AC" are two letters. In "B. 2" the first letter counts.
    private static IEnumerable<char> ParseLetters(string answer)
    {
        if (LetterListRegex().IsMatch(answer) || IsAscendingCapitals(answer))
        {
            return answer.ToUpperInvariant().Replace("AND", "", StringComparison.Ordinal).Where(char.IsAsciiLetter);
        }

        return [char.ToUpperInvariant(answer[0])];
    }

    private static bool IsAscendingCapitals(string answer) =>
        answer.All(char.IsAsciiLetterUpper) && answer.Order().SequenceEqual(answer);

    private void Clear()
    {
        _prompt.Clear();
        _options.Clear();
        _source.Clear();
    }

    [GeneratedRegex(
        @"^(?i:answer)\s*[:：]\s*(?<letter>.*)$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AnswerRegex();

    [GeneratedRegex(
        @"^[A-Za-z]([\s,;/&+]+((?i:and)\s+)?[A-Za-z])+\.?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LetterListRegex();

    [GeneratedRegex(
        @"^[A-Za-z][.)](?<blank>\s*)(?<text>\S.*)$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex OptionRegex();
}
