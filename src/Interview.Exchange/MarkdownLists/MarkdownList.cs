using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Unused;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Splits a Markdown document into questions, at the markup that most of its questions start with.</summary>
internal sealed class MarkdownList(TextLines lines, string style, bool isNumbered, ImportCollector collector)
{
    private const int MaxSampleLines = 20_000;
    private const int MaxQuestionLines = 5000;

    private readonly TextBetweenQuestions _between = new(style, collector);
    private readonly ListDoubts _doubts = new(collector);
    private (int Index, ListMarker Marker)? _question;
    private int _questionsUnderHeading;

    /// <summary>Returns null if nothing in the text looks like a question.</summary>
    public static MarkdownList? Detect(string text, ImportCollector collector)
    {
        var lines = new TextLines(text);
        var questions = new List<(ListMarker Marker, ListMarker? Heading)>();
        ListMarker? last = null;
        ListMarker? heading = null;
        foreach (var (line, isCode) in ListSyntax.MarkCode(lines.AsEnumerable().Take(MaxSampleLines)))
        {
            if (!isCode)
            {
                last = ListMarker.Parse(line) ?? last;
            }

            if (last is { IsHeading: true })
            {
                heading = last;
            }

            if (last is not null && !isCode && (last.LooksLikeQuestion || IsOptionOrLabel(line)))
            {
                questions.Add((last, heading));
                last = null;
            }
        }

        var best = ListWithoutFollowUps(questions).GroupBy(marker => marker.Style, StringComparer.Ordinal)
            .MaxBy(group => group.Sum(GetWeight));
        if (best is null)
        {
            return null;
        }

        var isNumbered = best.Count(marker => marker.Number.Length > 0) * 2 > best.Count();
        return new MarkdownList(lines, best.Key, isNumbered, collector);
    }

    public void Read()
    {
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(lines.AsEnumerable()).Index())
        {
            if (!isCode && ListMarker.Parse(line) is { } marker)
            {
                ReadMarker(marker, index);
            }

            if (_question is null)
            {
                _between.Add(index + 1, line, isCode);
            }
            else if (!isCode && style == ListMarker.Summary && line.Contains("</details>", StringComparison.Ordinal))
            {
                EndQuestion(index + 1);
            }
        }

        EndQuestion(lines.Length);
        _between.EndSection();
        _doubts.Report();
    }

    // Answers have lists with questions of their own, so headings count for more.
    private static int GetWeight(ListMarker marker) => marker.IsHeading || marker.Style == ListMarker.Summary ? 3 : 2;

    private static bool IsOptionOrLabel(string line) => ListQuestion.IsOption(line) || ListQuestion.IsLabel(line);

    /// <summary>Leaves out the lists below headings that ask something. One such heading may be a title.</summary>
    private static IEnumerable<ListMarker> ListWithoutFollowUps(List<(ListMarker Marker, ListMarker? Heading)> found)
    {
        var headingsAsk = found.Count(line => line.Marker.IsHeading && line.Marker.Text.EndsWith('?')) > 1;
        foreach (var (marker, heading) in found)
        {
            var isFollowUp = headingsAsk && marker.IsListItem && heading is not null && heading.Text.EndsWith('?');
            if (!isFollowUp)
            {
                yield return marker;
            }
        }
    }

    private void ReadMarker(ListMarker marker, int index)
    {
        if (StartsQuestion(marker, index) || IsNextItem(marker, index, _question?.Index))
        {
            EndQuestion(index);
            _between.EndBlock();
            _question = (index, marker);
            _questionsUnderHeading++;
        }
        else if (_question is { } question && !EndsQuestion(marker, index))
        {
            WarnIfQuestion(marker, index, question.Marker);
        }
        else if (marker.IsHeading)
        {
            EndQuestion(index);
            _questionsUnderHeading = 0;
        }
    }

    // A line inside a question isn't reported as unused, so warn if it may be a question of its own.
    private void WarnIfQuestion(ListMarker marker, int index, ListMarker question)
    {
        var name = ImportCollector.QuoteName(marker.Text);
        if (marker.Style == style)
        {
            if (CouldBeQuestion(marker, lines[index], question))
            {
                collector.Note(
                    index + 1,
                    $"{name} was read as part of the answer above it. "
                    + "If it's a question, end it with a question mark.");
            }

            return;
        }

        // A list below a heading has that question's follow-ups.
        var isFollowUp = marker.IsListItem && !question.IsListItem;
        if (marker.IsLabeled || (marker.Text.EndsWith('?') && !isFollowUp))
        {
            collector.Note(
                index + 1,
                $"{name} was read as part of the question above it. If it's not, format it like the other questions.");
        }
    }

    private void EndQuestion(int end)
    {
        if (_question is null)
        {
            return;
        }

        var (start, marker) = _question.Value;
        _question = null;
        var text = lines[start..end];
        var name = ListSyntax.FoldTagsRegex().Replace(marker.Text, " ");
        var source = ListSource.ListLines(start + 1, text).Select(line => line with { Topic = _between.Topic });
        var isImported = collector.Take(start + 1, name, () => ReadQuestion(start + 1, marker, text), source);
        if (isImported)
        {
            _between.UseTopic();
            ReportLinks(start + 1, text);
        }
    }

    private Item ReadQuestion(int lineNumber, ListMarker marker, string[] text)
    {
        if (text.Length > MaxQuestionLines)
        {
            throw new UnreadableException("It's too long.");
        }

        var item = new ListQuestion(lineNumber, collector).Read(marker, text[1..]);
        _doubts.Add(marker, item);
        return item with { Tags = [.. Label.For(Label.TeamTopic, _between.Topic)] };
    }

    private void ReportLinks(int firstLine, string[] text)
    {
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(text).Index())
        {
            if (!isCode && ListSource.IsPageLink(line))
            {
                var source = new SourceText(firstLine + index, line.Trim()) { IsMarkdown = true };
                collector.AddUnused(source, UnusedReason.PageLink);
            }
        }
    }

    /// <summary>Determines whether a list item is the next question, whatever its wording. A link never is.</summary>
    private bool IsNextItem(ListMarker marker, int index, int? previous)
    {
        if (!marker.IsListItem || marker.Style != style || marker.Text.StartsWith('['))
        {
            return false;
        }

        if (previous is not { } start)
        {
            return true;
        }

        return Enumerable.Range(1, index - start - 1).All(distance => IsEmptyOrIndented(lines[index - distance]));
    }

    private static bool IsEmptyOrIndented(string line) => line is "" or [' ' or '\t', ..];

    private static bool CouldBeQuestion(ListMarker marker, string line, ListMarker previous)
    {
        if (previous.Position is { } position)
        {
            // Numbers may also start again at 1, below the next topic.
            return marker.Position == position + 1 || marker.Position == 1;
        }

        return marker.Style != "**" || line.TrimEnd().EndsWith("**", StringComparison.Ordinal);
    }

    private bool StartsQuestion(ListMarker marker, int index)
    {
        var hasNumber = marker.Number.Length > 0;
        if (marker.Style != style)
        {
            var isOtherHeadingLevel = style[0] == '#' && marker.IsHeading;
            if (!isOtherHeadingLevel)
            {
                return false;
            }

            if (marker.IsLabeled)
            {
                return true;
            }

            return marker.Text.EndsWith('?') && (hasNumber || IsAnswered(index));
        }

        var fitsNumbering = hasNumber || !isNumbered;
        if (marker.IsHeading || style == ListMarker.Summary)
        {
            var isTitle = index == 0 && marker.Style == "#" && !hasNumber && !marker.LooksLikeQuestion;
            if (isTitle && !IsAnswered(index))
            {
                return false;
            }

            return fitsNumbering || marker.LooksLikeQuestion || IsAnswered(index);
        }

        // Answers have bold lines and lists, too.
        return fitsNumbering && (marker.LooksLikeQuestion || IsAnswered(index));
    }

    private bool EndsQuestion(ListMarker marker, int index)
    {
        if (!marker.IsHeading || style == ListMarker.Summary)
        {
            return false;
        }

        if (style[0] == '#')
        {
            return marker.Style.Length <= style.Length;
        }

        // Where a question has a heading of its own, the subheadings below it are the question's too.
        var isSubheading = _between.Topic.Length > 0 && marker.Style.Length > _between.HeadingLevel;
        return !isSubheading || _questionsUnderHeading > 1 || HasQuestionBelow(index);
    }

    private bool HasQuestionBelow(int heading)
    {
        foreach (var (offset, (line, isCode)) in ListSyntax.MarkCode(ListLinesBelow(heading)).Index())
        {
            if (isCode || ListMarker.Parse(line) is not { } marker)
            {
                continue;
            }

            if (marker.IsHeading)
            {
                return false;
            }

            var index = heading + 1 + offset;
            if (StartsQuestion(marker, index) || IsNextItem(marker, index, previous: null))
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<string> ListLinesBelow(int index) =>
        Enumerable.Range(index + 1, lines.Length - index - 1).Select(next => lines[next]);

    private bool IsAnswered(int index) =>
        ListSyntax.MarkCode(ListLinesBelow(index))
            .Where(line => !line.IsCode)
            .TakeWhile(line => ListMarker.Parse(line.Text) is null)
            .Any(line => IsOptionOrLabel(line.Text));
}
