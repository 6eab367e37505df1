namespace Interview.Exchange.FreeText;

/// <summary>The signs that a span starts a question, and the style in which most of them point.</summary>
internal sealed class QuestionSigns(List<TextSpan> spans)
{
    // Looking no further keeps the time linear.
    public const int MaxLookahead = 400;

    // In a longer list, a single line above the others is its title, even if it asks something.
    private const int MaxFollowUps = 4;

    public bool HasAny(int index) => spans[index].Asks || IsAnswered(index) || HasPromptBelow(index);

    /// <summary>
    /// Whether options or a labeled answer follow a span, before anything else that may be a question.
    /// </summary>
    public bool IsAnswered(int index)
    {
        var span = spans[index];
        foreach (var next in ListBelow(index))
        {
            var other = spans[next];
            if (other.Kind == SpanKind.Answer || other.StartsOptions)
            {
                return true;
            }

            var mayBeOption = other.Style != span.Style && !other.Asks && IsInList(next);
            if ((other.IsMarked && !mayBeOption) || (span.IsPlain && other.IsPlain && other.FollowsBlankLine))
            {
                return false;
            }
        }

        return false;
    }

    /// <summary>Whether a span is a title above exactly one line that asks something.</summary>
    public bool HasPromptBelow(int index) =>
        spans[index].Style.Marker is Marker.Heading or Marker.Bold
        && ListBelow(index).Select(next => spans[next]).TakeWhile(span => !span.IsMarked).Count(span => span.Asks) == 1;

    /// <summary>Returns the style that most questions have, or null if nothing looks like a question.</summary>
    public TextStyle? FindStyle()
    {
        var weights = Enumerable.Range(0, spans.Count).Select(GetWeight).ToList();
        var counts = spans.Where((_, index) => weights[index] > 0).CountBy(span => span.Style).ToDictionary();
        var isShort = counts.Values.Sum() <= MaxFollowUps + 1;
        var votes = new Dictionary<TextStyle, int>();
        TextSpan? parent = null;
        foreach (var (index, span) in spans.Index().Where(entry => entry.Item.Kind == SpanKind.Text))
        {
            // What's below a question belongs to it, and has no vote.
            if (span.Style.Rank > parent?.Style.Rank)
            {
                continue;
            }

            parent = null;
            if (weights[index] > 0)
            {
                votes[span.Style] = votes.GetValueOrDefault(span.Style) + weights[index];
                parent = counts[span.Style] > 1 || (isShort && span.Style.Rank > 1) ? span : null;
            }
        }

        return votes.Count == 0 ? null : votes.MaxBy(vote => vote.Value).Key;
    }

    public IEnumerable<int> ListBelow(int index) =>
        Enumerable.Range(index + 1, Math.Min(MaxLookahead, spans.Count - index - 1));

    private int GetWeight(int index)
    {
        var span = spans[index];
        if (span.Kind != SpanKind.Text)
        {
            return 0;
        }

        if (span.Asks || HasPromptBelow(index))
        {
            return 2;
        }

        // The last item of a list of options is followed by the key, too.
        var standsOut = span.IsMarked ? !IsInList(index) : span.FollowsBlankLine;
        return standsOut && IsAnswered(index) ? 1 : 0;
    }

    private bool IsInList(int index) => spans[index].IsListItem
        && (spans.ElementAtOrDefault(index - 1)?.Style == spans[index].Style
            || spans.ElementAtOrDefault(index + 1)?.Style == spans[index].Style);
}
