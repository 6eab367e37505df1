using System.Text.RegularExpressions;

namespace Interview.Exchange.FreeText;

/// <summary>The numbered answers that end a list, below a line such as "Answer key".</summary>
internal sealed partial class EndKey
{
    private readonly Dictionary<int, List<TextSpan>> _answers = [];

    /// <summary>Takes the key out of a text's spans. If there's none, they stay as they are.</summary>
    public static EndKey Take(List<TextSpan> spans)
    {
        var start = spans.FindIndex(span => span.Kind == SpanKind.Answer || LabelRegex().IsMatch(span.Source));
        if (start < 0 || !LabelRegex().IsMatch(spans[start].Source))
        {
            return new EndKey();
        }

        var end = spans.FindIndex(start + 1, span => span is { IsHeading: true, Number: null });
        var count = (end < 0 ? spans.Count : end) - start;
        var key = new EndKey();
        var numbers = spans.Take(start).Where(span => span.IsMarked).Select(span => span.Number).ToHashSet();
        if (!key.TryRead(spans.GetRange(start + 1, count - 1), numbers))
        {
            return new EndKey();
        }

        spans.RemoveRange(start, count);
        return key;
    }

    /// <summary>Gives each answer to the only question that has its number.</summary>
    /// <returns>The spans of the key.</returns>
    public IEnumerable<TextSpan> Distribute(List<TextQuestion> questions)
    {
        var byNumber = questions.ToLookup(question => question.Head.Number);
        foreach (var (number, answer) in _answers.Where(entry => byNumber[entry.Key].Count() == 1))
        {
            byNumber[number].Single().Spans.AddRange(answer);
        }

        return _answers.Values.SelectMany(answer => answer);
    }

    /// <summary>Returns false unless each numbered line belongs to a different question above.</summary>
    private bool TryRead(List<TextSpan> spans, HashSet<int?> questions)
    {
        List<TextSpan>? answer = null;
        foreach (var span in spans.Where(span => span.Kind is not (SpanKind.Rule or SpanKind.SummaryEnd)))
        {
            var entry = span.Kind == SpanKind.Code ? Match.Empty : EntryRegex().Match(span.Source);
            if (!int.TryParse(entry.Groups["number"].ValueSpan, provider: null, out var number))
            {
                // Above the first answer, there may be a table's header.
                answer?.Add(span);
                if (answer is null && span.Source is not ['|', ..])
                {
                    return false;
                }

                continue;
            }

            var text = span.Number == number ? span.Text : span.Source[entry.Length..];
            text = span.Source is ['|', ..]
                ? string.Join(" => ", text.Split('|', 2).Select(cell => cell.Trim(' ', '|')))
                : text;
            answer = [new TextSpan(span.Line, span.Source) { Kind = SpanKind.Answer, Text = text.Trim() }];
            if (!questions.Contains(number) || !_answers.TryAdd(number, answer))
            {
                return false;
            }
        }

        return _answers.Count > 1;
    }

    [GeneratedRegex(
        @"^[\W_]*((correct )?answers|answer (key|sheet)|key|solutions)[\W_]*$|^#.*\banswer key\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LabelRegex();

    /// <summary>Matches the start of "1. b", "Q2: Disk", "3-a", and "| 4 | C |".</summary>
    [GeneratedRegex(
        @"^[|#*\s]{0,7}Q?(?<number>[0-9]{1,4})\**( *[=:)|]|[-–]| [-–] |\.\**\s)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EntryRegex();
}
