using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Gift;

/// <summary>Reads GIFT: questions with an empty line between them.</summary>
internal sealed partial class GiftReader(ImportCollector collector)
{
    private readonly List<string> _lines = [];
    private readonly List<string> _comments = [];
    private readonly List<SourceText> _source = [];
    private int _firstLine;
    private bool _isAnswered;

    // The number of comments above the question's last line.
    private int _ownComments;

    public void Read(string text)
    {
        // The extra empty line finishes the last question.
        foreach (var (number, line) in ReadLines(text).Append("").Index())
        {
            if (line.TrimStart().StartsWith("//", StringComparison.Ordinal))
            {
                AddComment(line, number + 1);
            }
            else if (line.StartsWith("$CATEGORY:", StringComparison.Ordinal))
            {
                collector.SkipCategory(number + 1, line["$CATEGORY:".Length..].Trim());
            }
            else if (line.Trim().Length > 0)
            {
                Add(line, number + 1);
            }
            else if (_lines.Count > 0)
            {
                FinishQuestion(_comments.Count);
            }
        }
    }

    // Splitting would make a second copy of a large file.
    private static IEnumerable<string> ReadLines(string text)
    {
        using var reader = new StringReader(text);
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    private void AddComment(string line, int number)
    {
        _comments.Add(line);
        if (LabelRegex().Replace(line, "").Any(char.IsLetterOrDigit))
        {
            collector.AddUnused(new SourceText(number, line.Trim()[2..].Trim()), UnusedReason.Comment);
        }
    }

    // After the answers, a title begins the next question, even without an empty line.
    private void Add(string line, int number)
    {
        var text = GiftText.Protect(line).TrimStart();
        if (_isAnswered && TitleRegex().IsMatch(text))
        {
            FinishQuestion(_ownComments);
        }

        if (_lines.Count == 0)
        {
            _firstLine = number;
        }

        _lines.Add(line);
        var content = SourceSyntax.FromHtml(number, GiftText.Restore(FormatPrefixRegex().Replace(text, " "))).Content;
        _source.Add(new SourceText(number, line) { Content = content });
        _ownComments = _comments.Count;
        _isAnswered |= text.Contains('}', StringComparison.Ordinal);
    }

    private void FinishQuestion(int comments)
    {
        ReadQuestion(string.Join('\n', _lines), string.Join(' ', _comments.Take(comments)), _firstLine);
        _lines.Clear();
        _source.Clear();
        _comments.RemoveRange(0, comments);
        _isAnswered = false;
    }

    private static IEnumerable<string> ReadLabels(string comment, string name) =>
        from Match label in LabelRegex().Matches(comment)
        where label.Groups["name"].Value == name
        select label.Groups["value"].Value.Replace("\\]", "]", StringComparison.Ordinal);

    private void ReadQuestion(string source, string comment, int line)
    {
        var text = GiftText.Protect(source).Trim();
        var title = TitleRegex().Match(text);
        var name = GiftText.Restore(title.Groups["name"].Value).Trim();
        var (form, asked) = GiftTexts.Split(text[title.Length..]);
        var displayName = name.Length > 0 ? name : GiftText.Restore(asked.Split('{')[0]);
        if (!asked.AsSpan().ContainsAny('{', '}'))
        {
            collector.Skip(line, displayName, "It has no answers in braces.", _source);
            return;
        }

        collector.Take(line, displayName, ReadItem, _source);

        Item ReadItem()
        {
            var (before, answers, after) = SplitAtBraces(asked);
            var parts = answers.Split("####", 2);
            var texts = new GiftTexts(
                form ?? "moodle", what => collector.Note(line, what), collector.Album.ImportEmbedded);
            var item = new Item
            {
                Kind = "",
                Line = line,
                Id = ReadLabels(comment, "id").FirstOrDefault() ?? "",
                Title = name,
                Tags = [.. ReadLabels(comment, "tag")],
                Explanation = parts.Length > 1 ? texts.Read(parts[1]) : "",
            };
            return new GiftAnswers(texts, collector, line).Read(item, parts[0].Trim(), before, after);
        }
    }

    private static (string Before, string Answers, string After) SplitAtBraces(string text)
    {
        var open = text.IndexOf('{', StringComparison.Ordinal);
        var close = text.LastIndexOf('}');
        if (open >= 0 && close > open && !text.AsSpan(open + 1, close - open - 1).ContainsAny('{', '}'))
        {
            return (text[..open], text[(open + 1)..close], text[(close + 1)..]);
        }

        var problem = SeveralAnswerSetsRegex().IsMatch(text)
            ? "It has several sets of answers. Put an empty line between two questions."
            : "Its braces are unbalanced.";
        throw new UnreadableException(problem + " Write \\{ and \\} for literal braces.");
    }

    [GeneratedRegex(@"\[(markdown|html|plain|moodle)\]", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FormatPrefixRegex();

    [GeneratedRegex(@"\{[^{}]*\}[^{}]*\n[^{}]*\{[^{}]*\}", RegexOptions.NonBacktracking)]
    private static partial Regex SeveralAnswerSetsRegex();

    [GeneratedRegex(
        @"^::(?<name>.*?)::\s*",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TitleRegex();

    [GeneratedRegex(
        @"\[(?<name>id|tag):(?<value>(\\\]|[^\]])+)\]",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LabelRegex();
}
