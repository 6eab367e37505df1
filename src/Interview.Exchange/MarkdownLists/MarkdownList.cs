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
    private readonly ListEndKey _key = ListEndKey.Find(lines);
    private (int Index, ListMarker Marker)? _question;
    private int _questionsUnderHeading;
    private int? _lastInnerPosition;

    private bool HasTitles { get; init; }

    /// <summary>Returns null if nothing in the text looks like a question.</summary>
    public static MarkdownList? Detect(string text, ImportCollector collector)
    {
        var lines = new TextLines(text);
        var sections = ListSection.Split(lines.AsEnumerable().Take(MaxSampleLines));
        var questions = sections.FindAll(
            section => section.Marker.LooksLikeQuestion || section.IsAnswered || section.HasPromptBelow);
        var best = GroupByStyle(ListWithoutFollowUps(questions)).MaxBy(group => group.Sum(GetWeight));
        if (best is null)
        {
            return null;
        }

        return new MarkdownList(lines, best.Key, AreMostNumbered(best), collector)
        {
            HasTitles = best.Count(section => section.HasPromptBelow) * 2 > best.Count(),
        };
    }

    /// <summary>Takes each heading above a paragraph as a question. Returns null if there's none.</summary>
    public static MarkdownList? DetectTitles(string text, ImportCollector collector)
    {
        var lines = new TextLines(text);
        var titles = ListSection.Split(lines.AsEnumerable().Take(MaxSampleLines))
            .Where(section => section.Marker.IsHeading && section.HasParagraph);
        if (GroupByStyle(titles).MaxBy(group => group.Sum(GetWeight)) is not { } best)
        {
            return null;
        }

        return new MarkdownList(lines, best.Key, AreMostNumbered(best), collector) { HasTitles = true };
    }

    public void Read()
    {
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(lines.AsEnumerable().Take(_key.Start)).Index())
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

        EndQuestion(_key.Start);
        _between.EndSection();
        foreach (var answer in _key.ListRemaining())
        {
            collector.AddUnused(answer, UnusedReason.BetweenQuestions);
        }

        _doubts.Report();
    }

    private static IEnumerable<IGrouping<string, ListSection>> GroupByStyle(IEnumerable<ListSection> sections) =>
        sections.GroupBy(section => section.Marker.Style, StringComparer.Ordinal);

    private static bool AreMostNumbered(IGrouping<string, ListSection> sections) =>
        sections.Count(section => section.Marker.Number.Length > 0) * 2 > sections.Count();

    // Answers have lists with questions of their own, so headings count for more, unless they may be the title.
    private static int GetWeight(ListSection section) => section switch
    {
        { Marker: { Style: "#" or "**", LooksLikeQuestion: false }, IsAnswered: false } => 1,
        { Marker.IsHeading: true } or { Marker.Style: ListMarker.Summary } => 3,
        _ => 2,
    };

    private static bool IsOptionOrLabel(string line) => ListQuestion.IsOption(line) || ListQuestion.IsLabel(line);

    /// <summary>Leaves out the lists below headings that ask something. One such heading may be a title.</summary>
    private static IEnumerable<ListSection> ListWithoutFollowUps(List<ListSection> found)
    {
        var headingsAsk = found.Count(section => section.IsAskingHeading) > 1;
        return found.Where(
            section => !headingsAsk || section is not { Marker.IsListItem: true, Heading.IsAskingHeading: true });
    }

    /// <summary>Whether a line has the next question's number, and either asks or is bold like the others.</summary>
    private bool HasNextNumber(ListMarker marker) =>
        marker.Position is { } position
        && position - 1 == _question?.Marker.Position
        && position - 1 != _lastInnerPosition
        && (marker.Text.EndsWith('?') || (style == "**" && marker.HasBold));

    /// <summary>Whether a line has the next number and follows a finished question, whatever its wording.</summary>
    private bool ContinuesNumbering(ListMarker marker, int index)
    {
        if (_question is not { } question || style != "1." || marker.Style != style)
        {
            return false;
        }

        var previous = marker.Position - 1;
        var followsBreak = string.IsNullOrWhiteSpace(lines[index - 1]) || IsOptionOrLabel(lines[index - 1]);
        return followsBreak
            && previous == question.Marker.Position
            && previous != _lastInnerPosition
            && index - question.Index <= MaxQuestionLines
            && !lines[question.Index..index].Any(StartsListAfterLabel);
    }

    private static bool StartsListAfterLabel(string line) =>
        ListSyntax.NumberOptionRegex().IsMatch(ListSyntax.AnswerLabelRegex().Match(line).Groups["text"].Value);

    private void ReadMarker(ListMarker marker, int index)
    {
        var isNextInOrder = HasNextNumber(marker) || ContinuesNumbering(marker, index);
        if (isNextInOrder || StartsQuestion(marker, index) || IsNextItem(marker, index, _question?.Index))
        {
            EndQuestion(index);
            _between.EndBlock();
            _question = (index, marker);
            _questionsUnderHeading++;
            _lastInnerPosition = null;
        }
        else if (_question is { } question && !EndsQuestion(marker, index))
        {
            WarnIfQuestion(marker, index, question.Marker);
            _lastInnerPosition = marker.Position ?? _lastInnerPosition;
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
        var hasBareNumber = marker.Text is [>= '1' and <= '9', .., '?'];
        if (marker.Style == style && !hasBareNumber)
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
        var source = ListSource.ListLines(start + 1, text);
        var withAnswer = text;
        if (_key.Take(marker.Position) is { } answer)
        {
            withAnswer = [.. text, .. $"Answer: {answer.Text}".Split('\n')];
            source = source.Concat(ListSource.ListLines(answer.Line, answer.Text.Split('\n')));
        }

        var isImported = collector.Take(start + 1, name, () => ReadQuestion(start + 1, marker, withAnswer), source);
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

        var item = new ListQuestion(lineNumber, collector) { ListHasTitles = HasTitles }.Read(marker, text[1..]);
        _doubts.Add(marker, item);
        return item with { Tags = [.. Label.For(Label.TeamTopic, _between.Topic)] };
    }

    private void ReportLinks(int firstLine, string[] text)
    {
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(text).Index())
        {
            if (!isCode && ListSource.IsPageLink(line))
            {
                var source = new SourceText(firstLine + index, line.Trim());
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
            if (isTitle && !IsAnswered(index) && !HasPromptBelow(index))
            {
                return false;
            }

            return fitsNumbering || marker.LooksLikeQuestion || IsAnswered(index);
        }

        if (!fitsNumbering)
        {
            return style == "**" && marker.Text.EndsWith('?') && IsAnswered(index);
        }

        // Answers have bold lines and lists, too.
        return marker.LooksLikeQuestion || IsAnswered(index) || HasPromptBelow(index);
    }

    private bool HasPromptBelow(int index)
    {
        var section = ListLinesBelow(index).TakeWhile(line => ListMarker.Parse(line) is null).Prepend(lines[index]);
        return HasTitles && ListSection.Split(section) is [{ HasPromptBelow: true }];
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
