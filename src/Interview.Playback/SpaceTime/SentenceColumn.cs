using System.Collections.Immutable;
using System.Text.Encodings.Web;
using Interview.Simulation.Traces;
using static System.FormattableString;

namespace Interview.Playback.SpaceTime;

/// <summary>The text column next to a diagram's events: their times, vector clocks, and descriptions.</summary>
/// <remarks>It's rendered as one markup string, which uses much less circuit memory than many elements.</remarks>
internal sealed class SentenceColumn
{
    /// <summary>A generous width of a letter, so that no sentence is cut whatever the font.</summary>
    private const double CharWidth = 7;

    /// <summary>The character width for invariant violations, which are bold.</summary>
    private const double BoldCharWidth = 8.5;
    private const double Gap = 16;

    /// <summary>Longer sentences wrap to two lines, so they stay fully visible next to a few lanes.</summary>
    private const int MaxLineLength = 64;
    private const double LineHeight = 12;

    /// <summary>How far the text's baseline is below the middle of its row.</summary>
    private const double BaselineOffset = 4;

    private readonly Trace _trace;
    private readonly SpaceTimeStyle _style;
    private readonly double _stampX;
    private readonly double _textX;

    public SentenceColumn(Trace trace, SpaceTimeStyle style)
    {
        _trace = trace;
        _style = style;
        _stampX = GetWidth(traceEvent => TraceEventText.FormatTime(traceEvent).Length * CharWidth);
        _textX = _stampX;
        if (style.HasStamps)
        {
            _textX += GetWidth(traceEvent => TraceEventText.FormatStamp(traceEvent).Length * CharWidth);
        }

        Width = style.HasSentences ? _textX + GetWidth(MeasureSentence) : 1;
    }

    /// <summary>How wide the column is.</summary>
    public double Width { get; }

    /// <summary>Renders the column with its left edge at 0.</summary>
    /// <param name="layout">The positions of the events.</param>
    public string Render(SpaceTimeLayout layout)
    {
        if (!_style.HasSentences)
        {
            return "";
        }

        return string.Concat(_trace.Events.Select((traceEvent, i) => RenderRow(traceEvent, layout.Events[i].Y)));
    }

    private string RenderRow(TraceEvent traceEvent, double y)
    {
        var broken = traceEvent.Kind == TraceEventKind.Violation ? " class=\"broken\"" : "";
        var timeText = TraceEventText.FormatTime(traceEvent);
        var time = timeText.Length > 0 ? $"<tspan class=\"soft\">{timeText}</tspan>" : "";
        var stamp = _style.HasStamps
            ? Invariant($"<tspan class=\"stamp\" x=\"{_stampX:0.#}\">{TraceEventText.FormatStamp(traceEvent)}</tspan>")
            : "";
        var lines = WrapLines(TraceEventText.Describe(traceEvent));
        var kind = lines.Length > 1 ? " class=\"long\"" : "";
        var top = y + BaselineOffset - (LineHeight / 2 * (lines.Length - 1));
        var sentence = string.Concat(lines.Select(RenderLine));
        return Invariant($"<g{broken}><text{kind} y=\"{top:0.#}\">{time}{stamp}{sentence}</text></g>");
    }

    private string RenderLine(string line, int index) =>
        Invariant($"<tspan x=\"{_textX:0.#}\" dy=\"{index * LineHeight}\">{HtmlEncoder.Default.Encode(line)}</tspan>");

    /// <summary>Splits a long sentence at the space nearest its middle. The space stays on the first line.</summary>
    private static ImmutableArray<string> WrapLines(string sentence)
    {
        if (sentence.Length <= MaxLineLength || !sentence.Contains(' ', StringComparison.Ordinal))
        {
            return [sentence];
        }

        var spaces = Enumerable.Range(0, sentence.Length).Where(index => sentence[index] == ' ');
        var end = 1 + spaces.MinBy(index => Math.Abs((2 * index) - sentence.Length));
        return [sentence[..end], sentence[end..]];
    }

    private static double MeasureSentence(TraceEvent traceEvent) =>
        WrapLines(TraceEventText.Describe(traceEvent)).Max(line => line.Length)
        * (traceEvent.Kind == TraceEventKind.Violation ? BoldCharWidth : CharWidth);

    private double GetWidth(Func<TraceEvent, double> width)
    {
        var widest = _trace.Events.Select(width).DefaultIfEmpty().Max();
        return widest == 0 ? 0 : widest + Gap;
    }
}
