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

    private readonly Trace _trace;
    private readonly SpaceTimeStyle _style;
    private readonly double _stampX;
    private readonly double _textX;

    public SentenceColumn(Trace trace, SpaceTimeStyle look)
    {
        _trace = trace;
        _style = look;
        _stampX = GetWidth(happened => TraceEventText.FormatTime(happened).Length * CharWidth);
        _textX = _stampX
            + (look.HasStamps ? GetWidth(happened => TraceEventText.FormatStamp(happened).Length * CharWidth) : 0);
        Width = look.HasSentences ? _textX + GetWidth(MeasureSentence) : 1;
    }

    /// <summary>How wide the column is.</summary>
    public double Width { get; }

    /// <summary>Renders the column with its left edge at 0.</summary>
    /// <param name="layout">The positions of the events.</param>
    public string Render(SpaceTimeLayout layout) => _style.HasSentences
        ? string.Concat(_trace.Events.Select((happened, i) => RenderRow(happened, layout.Events[i].Y)))
        : "";

    private string RenderRow(TraceEvent happened, double y)
    {
        var broken = happened.Kind == TraceEventKind.Violation ? " class=\"broken\"" : "";
        var time =
            TraceEventText.FormatTime(happened) is { Length: > 0 } at ? $"<tspan class=\"soft\">{at}</tspan>" : "";
        var stamp = _style.HasStamps
            ? Invariant($"<tspan class=\"stamp\" x=\"{_stampX:0.#}\">{TraceEventText.FormatStamp(happened)}</tspan>")
            : "";
        var lines = WrapLines(TraceEventText.Describe(happened));
        var kind = lines.Length > 1 ? " class=\"long\"" : "";
        var top = y + 4 - (LineHeight / 2 * (lines.Length - 1));
        return Invariant($"<g{broken}><text{kind} y=\"{top:0.#}\">{time}{stamp}")
            + string.Concat(lines.Select((line, i) =>
                Invariant($"<tspan x=\"{_textX:0.#}\" dy=\"{i * LineHeight}\">")
                + $"{HtmlEncoder.Default.Encode(line)}</tspan>"))
            + "</text></g>";
    }

    /// <summary>Splits a long sentence at the space nearest its middle. The space stays on the first line.</summary>
    private static ImmutableArray<string> WrapLines(string sentence)
    {
        if (sentence.Length <= MaxLineLength)
        {
            return [sentence];
        }

        var spaces = Enumerable.Range(0, sentence.Length).Where(place => sentence[place] == ' ').DefaultIfEmpty(-1);
        var end = 1 + spaces.MinBy(place => Math.Abs((2 * place) - sentence.Length));
        return end == 0 ? [sentence] : [sentence[..end], sentence[end..]];
    }

    private static double MeasureSentence(TraceEvent happened) =>
        WrapLines(TraceEventText.Describe(happened)).Max(line => line.Length)
        * (happened.Kind == TraceEventKind.Violation ? BoldCharWidth : CharWidth);

    private double GetWidth(Func<TraceEvent, double> width)
    {
        var widest = _trace.Events.Select(width).DefaultIfEmpty().Max();
        return widest == 0 ? 0 : widest + Gap;
    }
}
