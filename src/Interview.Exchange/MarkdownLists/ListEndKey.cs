using System.Globalization;
using Interview.Exchange.Limits;
using Interview.Exchange.Unused;

namespace Interview.Exchange.MarkdownLists;

/// <summary>The numbered answers that end a list, below a line such as "Answer key".</summary>
internal sealed class ListEndKey
{
    private readonly Dictionary<int, (int Line, List<string> Text)> _answers = [];

    private ListEndKey(int start)
    {
        Start = start;
    }

    /// <summary>The index of its first line, or the number of lines if the list has no such key.</summary>
    public int Start { get; }

    public static ListEndKey Find(TextLines lines)
    {
        var numbers = new HashSet<int>();
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(lines.AsEnumerable()).Index())
        {
            if (!isCode && ListSyntax.EndKeyLabelRegex().IsMatch(line))
            {
                var key = new ListEndKey(index);
                return key.TryRead(lines, numbers) ? key : new ListEndKey(lines.Length);
            }

            // In a list with answers below its questions, numbered lines are the steps of one answer.
            if (!isCode && ListQuestion.IsLabel(line))
            {
                break;
            }

            if (!isCode && ListMarker.Parse(line)?.Position is { } number)
            {
                numbers.Add(number);
            }
        }

        return new ListEndKey(lines.Length);
    }

    /// <summary>Removes a question's answer from the key, and returns it. Returns null if the key has none.</summary>
    public SourceText? Take(int? number) =>
        number is not null && _answers.Remove(number.Value, out var answer) ? ToSource(answer) : null;

    /// <summary>Lists the answers that no question has taken.</summary>
    public IEnumerable<SourceText> ListRemaining() => _answers.Values.Select(ToSource);

    private static SourceText ToSource((int Line, List<string> Text) answer) =>
        new(answer.Line, string.Join('\n', answer.Text).Trim());

    /// <summary>Returns false unless each numbered line belongs to a different question above.</summary>
    private bool TryRead(TextLines lines, HashSet<int> questions)
    {
        List<string>? text = null;
        for (var index = Start + 1; index < lines.Length; index++)
        {
            if (ListSyntax.EndKeyEntryRegex().Match(lines[index]) is { Success: true } entry)
            {
                var number = int.Parse(entry.Groups["number"].Value, CultureInfo.InvariantCulture);
                text = [entry.Groups["text"].Value];
                if (!questions.Contains(number) || !_answers.TryAdd(number, (index + 1, text)))
                {
                    return false;
                }
            }
            else if (text is not null)
            {
                text.Add(lines[index]);
            }
            else if (TextBetweenQuestions.HasText(lines[index]))
            {
                return false;
            }
        }

        return _answers.Count > 1;
    }
}
