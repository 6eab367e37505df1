using System.Text;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Takes the lines of a list that no question has. One heading is the topic, and the rest is unused.</summary>
/// <remarks>Each heading, item, or apparent question is reported by itself, so that it can become a question.</remarks>
internal sealed class TextBetweenQuestions(string questionStyle, ImportCollector collector)
{
    private const int MaxTopicLength = 70;

    private readonly StringBuilder _block = new();
    private int _blockLine;
    private int _blockIndent;
    private UnusedReason _blockReason = UnusedReason.BetweenQuestions;
    private SourceText? _unusedHeading;
    private bool _hasHeading;

    /// <summary>The topic of the questions that follow. May be empty.</summary>
    public string Topic { get; private set; } = "";

    /// <summary>The level of the last heading, such as 2 for <c>##</c>.</summary>
    public int HeadingLevel { get; private set; }

    public static bool HasText(string line) =>
        Markdown.WithoutTags(line).Any(char.IsLetterOrDigit)
        || line.Contains("<img", StringComparison.OrdinalIgnoreCase)
        || line.Contains("<!--", StringComparison.Ordinal);

    public void Add(int number, string line, bool isCode)
    {
        var marker = isCode ? null : ListMarker.Parse(line);
        if (marker is { IsHeading: true })
        {
            AddHeading(number, line, marker);
            return;
        }

        if (!isCode && FindBlockStart(line, marker) is { } reason)
        {
            EndBlock();
            _blockReason = reason;
        }

        Append(number, line);
    }

    /// <summary>Records that a question has the topic, so its heading isn't unused.</summary>
    public void UseTopic()
    {
        if (Topic.Length > 0)
        {
            _unusedHeading = null;
        }
    }

    /// <summary>Reports the lines so far. Call it before a question.</summary>
    public void EndBlock()
    {
        var text = _block.ToString().TrimEnd();
        var reason = _blockReason;
        _block.Clear();
        _blockReason = UnusedReason.BetweenQuestions;
        if (!HasText(text))
        {
            return;
        }

        var source = new SourceText(_blockLine, text);
        if (reason == UnusedReason.OtherStyle)
        {
            var firstLine = text.Split('\n', 2)[0];
            collector.Skip(_blockLine, ListMarker.Parse(firstLine)?.Text ?? firstLine, reason, [source]);
        }
        else
        {
            collector.AddUnused(source, reason);
        }
    }

    /// <summary>Reports all that's left. Call it at the end of the file.</summary>
    public void EndSection()
    {
        EndBlock();
        if (_unusedHeading is not null)
        {
            collector.AddUnused(_unusedHeading, UnusedReason.Heading);
            _unusedHeading = null;
        }
    }

    private static string GetTopic(ListMarker heading)
    {
        var text = Markdown.WithoutTags(ListSyntax.ArrowLinkRegex().Replace(heading.Text, ""));
        var topic = text.Length > Markdown.MaxLength ? text : Markdown.ToPlain(text).Trim(':', '#', ' ');
        var isContents = topic.Contains("contents", StringComparison.OrdinalIgnoreCase);
        return isContents || topic.Length > MaxTopicLength ? "" : topic;
    }

    private void AddHeading(int number, string line, ListMarker heading)
    {
        EndSection();
        var isTitle = heading.Style == "#" && !_hasHeading;
        var isFormattedAsQuestion = heading.Style == questionStyle && !isTitle;
        if (heading.IsLabeled || heading.Text.EndsWith('?') || isFormattedAsQuestion)
        {
            _blockReason = UnusedReason.OtherStyle;
            Append(number, line);
        }
        else
        {
            _unusedHeading = new SourceText(number, line);
        }

        _hasHeading = true;
        Topic = isTitle ? "" : GetTopic(heading);
        HeadingLevel = heading.Style.Length;
    }

    /// <summary>Returns the reason for the block that a line starts, or null if it continues the current one.</summary>
    private UnusedReason? FindBlockStart(string line, ListMarker? marker)
    {
        if (marker is not null)
        {
            var isQuestion = marker.Style == questionStyle || marker.LooksLikeQuestion;
            return isQuestion ? UnusedReason.OtherStyle : UnusedReason.BetweenQuestions;
        }

        if (!HasText(line) || ListQuestion.IsOption(line) || ListQuestion.IsLabel(line))
        {
            return null;
        }

        var isInLinks = _blockReason == UnusedReason.PageLink;
        if (ListSyntax.NavigationRegex().IsMatch(line))
        {
            return isInLinks ? null : UnusedReason.PageLink;
        }

        if (line.TrimEnd(' ', '*', '_').EndsWith('?'))
        {
            return UnusedReason.OtherStyle;
        }

        return isInLinks ? UnusedReason.BetweenQuestions : null;
    }

    // A nested item loses its indentation, which would make it code.
    private void Append(int number, string line)
    {
        var indent = line.Length - line.AsSpan().TrimStart().Length;
        if (_block.Length == 0)
        {
            if (indent == line.Length)
            {
                return;
            }

            _blockLine = number;
            _blockIndent = indent;
        }

        _block.Append(line.AsSpan(Math.Min(indent, _blockIndent))).Append('\n');
    }
}
