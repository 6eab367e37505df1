using Interview.Playback.Drawing;
using Interview.Simulation.Clocks;
using Interview.Simulation.Scenarios.LogicalClocks;

namespace Interview.Playback.Narrators.Clocks;

/// <summary>The one or two events that the user is comparing, and what their timestamps say.</summary>
internal sealed class EventSelection
{
    private readonly LogicalClocksModel _model;
    private readonly List<string> _names;

    /// <summary>Reads a selection such as <c>d.b</c>. The default is the most instructive pair.</summary>
    public EventSelection(LogicalClocksModel model, string text)
    {
        _model = model;
        _names = [.. model.Diagram.Events.Select(item => item.Name)];
        Indexes = [.. text.Split('.', 2).Select(name => _names.IndexOf(name)).Where(index => index >= 0).Distinct()];
        Text = string.Join('.', Indexes.Select(index => _names[index]));
        if (Indexes.Count == 0)
        {
            var pair = model.Misleading.Concat(model.Concurrent).Concat(model.Pairs).First();
            Indexes = SortByTimestamp([pair.First, pair.Second]);
        }
    }

    public IReadOnlyList<int> Indexes { get; }

    /// <summary>The canonical form, which is empty for the default.</summary>
    public string Text { get; }

    /// <summary>For each event, the query that a tap on it applies: it completes a pair, or starts one.</summary>
    public string[] ListTaps() =>
    [
        .. _names.Select(name => Indexes.Count == 1 && name != Text ? $"selected={Text}.{name}" : $"selected={name}"),
    ];

    public ClocksScene.SelectedEvent[] Draw() =>
        [.. Indexes.Select(index => new ClocksScene.SelectedEvent(index, ListPast(index)))];

    public (string Sentence, string Formula) Describe()
    {
        if (SortByTimestamp(Indexes) is [var first, var second])
        {
            return DescribePair(first, second);
        }

        var count = ListPast(Indexes[0]).Length;
        var events = count == 0 ? "No event" : Prose.FormatCount(count, "event");
        return ($"{events} happened before {FormatName(Indexes[0])}. Tap another to compare.", FormatStamp(Indexes[0]));
    }

    private (string Sentence, string Formula) DescribePair(int first, int second)
    {
        var firstName = FormatName(first);
        var secondName = FormatName(second);
        var left = FormatStamp(first);
        var right = FormatStamp(second);
        if (_model.Order.Compare(first, second) == Causality.Before)
        {
            var ordered = $"Event {firstName} happened before {secondName}";
            return _model.ComparesVectors
                ? ($"{ordered}, and their vectors prove it.", $"{left} ≤ {right} in every entry")
                : ($"{ordered}, but the timestamps can't prove it.", $"{left} < {right}, and a path connects them");
        }

        var concurrent = $"Events {firstName} and {secondName} are concurrent";
        if (_model.ComparesVectors)
        {
            return ($"{concurrent}: each vector is ahead somewhere.", $"{left} is neither ≤ nor ≥ {right}");
        }

        if (_model.GetLamport(first) == _model.GetLamport(second))
        {
            return ($"{concurrent}, and their timestamps are equal.", $"{left} and {right}");
        }

        return (
            $"The timestamps put {firstName} before {secondName}, but the events are concurrent.",
            $"{left} < {right}, yet no path connects them");
    }

    private int[] SortByTimestamp(IEnumerable<int> indexes) => [.. indexes.OrderBy(_model.GetLamport)];

    private int[] ListPast(int index) =>
        [.. Enumerable.Range(0, _names.Count).Where(other => _model.Order.Precedes(other, index))];

    private string FormatName(int index) => Colorize(index, _names[index]);

    private string FormatStamp(int index)
    {
        var symbol = _model.ComparesVectors ? "V" : "L";
        return Colorize(index, $"{symbol}({_names[index]}) = {_model.FormatStamp(index)}");
    }

    private string Colorize(int index, string text)
    {
        var hue = index == Indexes[0] ? 1 : 2;
        return $"[{hue}|{text}]";
    }
}
