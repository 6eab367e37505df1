using Interview.Exchange.Items;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Points out signs that a list's style was guessed wrongly, even though none of its text is unused.</summary>
internal sealed class ListDoubts(ImportCollector collector)
{
    // If fewer than one question in this many has an answer, the list probably has none.
    private const int RareAnswerRatio = 4;

    private readonly List<(int Line, string Name)> _answered = [];
    private (int Line, ListMarker Marker)? _firstUnlikely;
    private int _unlikelyCount;
    private int _writtenCount;

    public void Add(ListMarker marker, Item item)
    {
        if (item.Kind != ItemKind.Open)
        {
            return;
        }

        _writtenCount++;
        if (!marker.LooksLikeQuestion && item.Title.Length == 0)
        {
            _unlikelyCount++;
            _firstUnlikely ??= (item.Line, marker);
        }

        if (item.Explanation.StartsWith($"**{Sections.ModelAnswer}**", StringComparison.Ordinal))
        {
            _answered.Add((item.Line, ImportCollector.QuoteName(marker.Text)));
        }
    }

    public void Report()
    {
        // Options or topics may have become questions.
        var areMostUnlikely = _unlikelyCount * 2 > collector.Count;
        if (areMostUnlikely && _firstUnlikely is { } first)
        {
            collector.Note(
                first.Line,
                $"Each {first.Marker.StyleName} was read as a question, but most don't look like one, such as "
                + $"{ImportCollector.QuoteName(first.Marker.Text)}. Check them.");
        }

        // The next topic, or the rest of the question, may have become an answer.
        if (_answered.Count * RareAnswerRatio < _writtenCount)
        {
            foreach (var (line, name) in _answered)
            {
                collector.Note(line, $"The text after {name} was read as its answer, but few others have one.");
            }
        }
    }
}
