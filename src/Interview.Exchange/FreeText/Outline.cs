using System.Text.RegularExpressions;
using Interview.Exchange.Markup;

namespace Interview.Exchange.FreeText;

/// <summary>
/// Groups spans into questions and their topics. It decides only where each question starts and ends.
/// </summary>
internal sealed partial class Outline
{
    private const int MaxTopicLength = 70;
    private const int MaxTopicLevel = 2;

    private readonly List<TextSpan> _spans;
    private readonly QuestionSigns _signs;
    private readonly TextStyle _style;
    private readonly bool _hasSigns;
    private readonly List<TextQuestion> _questions = [];
    private TextQuestion? _current;
    private TextSpan? _topic;
    private int? _innerNumber;
    private bool _hasAsked;
    private bool _isAnswered;

    private Outline(List<TextSpan> spans)
    {
        _spans = spans;
        _signs = new QuestionSigns(spans);
        var style = _signs.FindStyle();
        _hasSigns = style is not null;
        _style = style ?? spans.Where(span => span.IsMarked).CountBy(span => span.Style)
            .DefaultIfEmpty().MaxBy(count => count.Value).Key;
    }

    private TextSpan? Head => _current?.Head;

    public static List<TextQuestion> Find(List<TextSpan> spans)
    {
        var outline = new Outline(spans);
        for (var index = 0; index < spans.Count; index++)
        {
            outline.Read(index);
        }

        return outline._questions;
    }

    private static string GetTopicName(TextSpan? span)
    {
        var text = Markdown.WithoutTags(ArrowLinkRegex().Replace(span?.Text ?? "", ""));
        var name = text.Length > Markdown.MaxLength ? text : Markdown.ToPlain(text).Trim(':', '#', '-', ' ');
        return name.Length > MaxTopicLength || NoTopicRegex().IsMatch(name) ? "" : name;
    }

    private void Read(int index)
    {
        var span = _spans[index];
        if (span.Kind == SpanKind.Text && StartsQuestion(index))
        {
            Start(index);
        }
        else if (span.Kind == SpanKind.Text && IsTopic(index))
        {
            _current = null;
            var isTitle = span.Style.Rank == 1 && _questions.Count == 0 && _topic is null;
            _topic = isTitle ? new TextSpan(span.Line, "") : span;
        }
        else if (_current is not null)
        {
            _current.Spans.Add(span);
            _hasAsked |= span.Asks;
            _isAnswered |= span.StartsOptions || span.Kind == SpanKind.Answer;
            if (span.Kind == SpanKind.Text && span.Style.Marker == Marker.Number && span.Style.Depth <= _style.Depth)
            {
                _innerNumber = span.Number;
            }
            else if (span is { Kind: SpanKind.Answer, Text: ['1', '.' or ')', ' ', ..] })
            {
                _innerNumber = 1;
            }
        }
        else if (span.EndsWithQuestionMark || (span.IsMarked && (span.Asks || _signs.IsAnswered(index))))
        {
            // Nothing is skipped for being in another style.
            Start(index);
        }
    }

    private void Start(int index)
    {
        var span = _spans[index];
        var topic = GetTopicName(_topic);
        if (topic.Length > 0)
        {
            _topic!.Role = TextRole.Topic;
        }

        _current = new TextQuestion(span, topic)
        {
            TopicSpan = topic.Length > 0 ? _topic : null,
            HasOtherStyle = span.Style != _style && !HasNextNumber(span),
            TextAbove = _current is null && index > 0
                && _spans[index - 1] is { IsName: false, IsHeading: false, Kind: SpanKind.Text or SpanKind.Code } above
                ? above
                : null,
        };
        _questions.Add(_current);
        _innerNumber = null;
        _hasAsked = span.Asks;
        _isAnswered = false;
    }

    private bool HasNextNumber(TextSpan span) => span.Number is not null && span.Number == Head?.Number + 1;

    private bool StartsQuestion(int index)
    {
        var span = _spans[index];
        if (_current is { Spans.Count: 1, Head.Text.Length: 0 } && span.Number is null)
        {
            // It's the prompt below "Question 1".
            return false;
        }

        if (span.Style != _style && (span.Style != Head?.Style || _current is { HasOtherStyle: false }))
        {
            var isInner = span.IsListItem && (span.Style.Depth > 0 || span.Number == _innerNumber + 1);
            return HasNextNumber(span) && !isInner && (span.Asks || _signs.IsAnswered(index));
        }

        return span.Style.Marker switch
        {
            Marker.None => StartsPlainQuestion(index),
            Marker.Heading => StartsHeadingQuestion(index),
            Marker.Number => StartsNumberedQuestion(index),
            Marker.Bullet => _signs.HasAny(index) || IsNextItem(index),
            Marker.Bold => span.EndsWithQuestionMark
                || (span.Source.TrimEnd() is [.., '*']
                    && (span.Asks || (span.FollowsBlankLine && _signs.HasAny(index)))),
            _ => true,
        };
    }

    private bool StartsPlainQuestion(int index)
    {
        var span = _spans[index];
        var opensParagraph = _current is null || span.FollowsBlankLine;
        if (span.Asks)
        {
            return opensParagraph || ((_hasAsked || _isAnswered) && (span.EndsWithQuestionMark || !_isAnswered))
                || (_isAnswered && _signs.IsAnswered(index));
        }

        if (_signs.IsAnswered(index) && !IsTopic(index))
        {
            return _current is null || (_isAnswered && _spans[index - 1] is not { Kind: SpanKind.Option, Text: "" }
                && (opensParagraph || _spans[index - 1].Kind != SpanKind.Option));
        }

        // A scenario can lead up to its question.
        var rest = _signs.ListBelow(index).Select(next => _spans[next])
            .TakeWhile(next => next.IsPlain && !next.FollowsBlankLine);
        return opensParagraph && !span.IsName && rest.LastOrDefault() is { Asks: true };
    }

    private bool StartsHeadingQuestion(int index)
    {
        var span = _spans[index];
        if (span.Number is not null || span.IsLabeled)
        {
            return true;
        }

        if (NumberingResumes(index))
        {
            return false;
        }

        var isTitle = index == 0 && span.Style.Rank == 1;
        return _signs.HasAny(index) || (HasTextBelow(index) && !isTitle && !span.IsFolded);
    }

    private bool StartsNumberedQuestion(int index)
    {
        var span = _spans[index];
        if (_current is null)
        {
            return _signs.HasAny(index) || IsNextItem(index);
        }

        var continuesInnerList = span.Number == _innerNumber + 1;
        if (!continuesInnerList && span.Number != 1)
        {
            return HasNextNumber(span) || _signs.HasAny(index);
        }

        // It can be a question, or a step of the answer. If the next question's number comes later, it's a step.
        var canStart = span.Number == 1 ? _signs.HasAny(index) : HasNextNumber(span) && span.Asks;
        return canStart && !NextNumberComesLater(index);
    }

    private bool NextNumberComesLater(int index)
    {
        var previous = _spans[index].Number;
        foreach (var span in _signs.ListBelow(index).Select(next => _spans[next]).TakeWhile(next => !next.IsHeading))
        {
            if (span.Kind != SpanKind.Text || span.Style != _spans[index].Style)
            {
                continue;
            }

            if (span.Number != 1 && span.Number != previous + 1)
            {
                return HasNextNumber(span);
            }

            previous = span.Number;
        }

        return false;
    }

    /// <summary>Whether an item that asks nothing is in one list with questions.</summary>
    private bool IsNextItem(int index)
    {
        var style = _spans[index].Style;
        if (_current is not null)
        {
            var last = _current.Spans[^1];
            return last == Head || (last.Source is [' ' or '\t', ..] && _innerNumber is null);
        }

        var siblings = _signs.ListBelow(index).TakeWhile(next => !_spans[next].IsHeading)
            .Where(next => _spans[next].Kind == SpanKind.Text && _spans[next].Style == style);
        return !_hasSigns || siblings.Take(2).Any(_signs.HasAny);
    }

    private bool IsTopic(int index)
    {
        var span = _spans[index];
        if (_current is not null && span.IsFolded && span.Style.Marker != Marker.Summary)
        {
            return false;
        }

        if (span.IsHeading)
        {
            return EndsQuestion(index) && !(span.EndsWithQuestionMark && IsQuestionOfItsOwn(index));
        }

        if (span.IsListItem && _style.Marker is Marker.Number or Marker.Bullet && span.Style.Depth < _style.Depth)
        {
            return !span.Asks;
        }

        return span.IsName && !span.IsListItem && IsNameAboveQuestions(index);
    }

    private bool IsQuestionOfItsOwn(int index) => index > 0 && HasTextBelow(index) && _current is null;

    private bool EndsQuestion(int heading)
    {
        var level = _spans[heading].Style.Depth;
        if (_current is null || !HasTextBelow(heading))
        {
            return true;
        }

        if (Head!.IsHeading)
        {
            return level < Head.Style.Depth;
        }

        return level <= Math.Max(MaxTopicLevel, _topic is { IsHeading: true } ? _topic.Style.Depth : 0);
    }

    private bool IsNameAboveQuestions(int index)
    {
        var span = _spans[index];
        var next = FindNextText(index);
        if (next < 0 || _spans[next].Style != _style || !_spans[next].Asks)
        {
            return false;
        }

        if (_current is null)
        {
            return true;
        }

        // Anywhere else, a short line may be the answer above it.
        var isAttached = _style.Marker == Marker.None && !_spans[next].FollowsBlankLine;
        var startsOver = _spans[next].Number == 1 && Head!.Number > 1 && !NextNumberComesLater(next);
        var followsChoice = span.IsMarked && _current.Spans.Exists(other => other.StartsOptions);
        var followsLabel = _current.Spans[^1] is { Kind: not SpanKind.Text, Text.Length: 0 };
        return span.FollowsBlankLine && !followsLabel && (isAttached || startsOver || followsChoice);
    }

    private bool HasTextBelow(int heading)
    {
        var next = FindNextText(heading);
        var isSubheading = next >= 0 && _spans[next].IsHeading && Head?.Style.Rank < _spans[heading].Style.Rank;
        return next >= 0 && (!_spans[next].IsMarked || !(_spans[next].Style == _style || _spans[next].IsHeading)
            || (isSubheading && _spans[next].Style != _style) || IsInnerList(next));
    }

    private bool IsInnerList(int index) => _spans[index].IsListItem && !_signs.HasAny(index);

    private int FindNextText(int index) => _signs.ListBelow(index).FirstOrDefault(
        next => _spans[next].Kind is not (SpanKind.Rule or SpanKind.PageLink or SpanKind.SummaryEnd), -1);

    private bool NumberingResumes(int index) => _signs.ListBelow(index).Select(next => _spans[next])
        .FirstOrDefault(next => next.Style == _style && next.Number is not null) is { } next && HasNextNumber(next);

    [GeneratedRegex(@"\[\W*\]\(#[^)]*\)", RegexOptions.NonBacktracking)]
    private static partial Regex ArrowLinkRegex();

    [GeneratedRegex(
        "contents|^(instructions|introduction|questions( and answers)?|quiz)$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NoTopicRegex();
}
