using System.Collections.Immutable;
using System.Net;
using System.Text;
using Interview.Questions.Mocks;
using static System.FormattableString;

namespace Interview.Playback.Diagrams;

/// <summary>Renders a diagram at a given step as SVG.</summary>
/// <remarks>
/// An arrow or part has a letter for each step, which diagram.css styles and diagram.js copies into
/// <c>data-now</c>: <c>l</c>ater, <c>n</c>amed in this step, <c>b</c>roken, or <c>s</c>hown. Words that come and go
/// have the same letters.
/// </remarks>
internal sealed class DiagramSvgWriter(MockDiagram diagram, DiagramView view)
{
    private readonly StringBuilder _svg = new();

    public string Render(DiagramLayout layout)
    {
        foreach (var arrow in layout.Arrows)
        {
            var isMarked = view.Marked.Contains(arrow.Arrow.From) || view.Marked.Contains(arrow.Arrow.To);
            OpenGroup(arrow.Arrow.IsDashed ? "wire dashed" : "wire", arrow.Arrow.Mentions, isMarked);
            _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildPath(arrow)}\"/>"));
            _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildArrowheads(arrow)}\"/>"));
            if (!arrow.Label.IsEmpty)
            {
                WriteLabel(arrow);
            }

            _svg.Append("</g>");
        }

        foreach (var (index, part) in layout.Parts.Index())
        {
            WritePart(part, view.Marked.Contains(index));
        }

        return _svg.ToString();
    }

    /// <summary>Keeps a label close to the arrow beside it, however short the step's text is.</summary>
    private void WriteLabel(PlacedArrow arrow)
    {
        var label = arrow.Label;
        var beside = DiagramBounds.GetSegmentBoxes(arrow.Line, 0)
            .Where(leg => leg.Width == 0 && leg.Top <= label.Top && leg.Bottom >= label.Bottom)
            .Select(leg => leg.X).ToArray();
        var (x, anchor) = beside.Contains(label.Left - ArrowPlacer.LabelGap) ? (label.Left, " starts")
            : beside.Contains(label.Right + ArrowPlacer.LabelGap) ? (label.Right, " ends")
            : (label.X + (label.Width / 2), "");
        WriteText(arrow.Arrow.Mentions, x, label.Bottom - 3, anchor);
    }

    private void WritePart(PlacedPart placed, bool isMarked)
    {
        var (part, box, lines) = placed;
        OpenGroup($"node {part.Shape.ToString().ToLowerInvariant()}", part.Mentions, isMarked);
        _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildPath(placed)}\"/>"));

        // A name is in the middle while there is no note, and moves up for one.
        var x = box.X + (box.Width / 2) - (part.Shape == PartShape.Cache ? 2 : 0);
        var y = box.Y + ((box.Height - (lines.Length * DiagramTextMetrics.LineHeight)) / 2) + 11
            + part.Shape switch { PartShape.Database => 4, PartShape.Cache => 2, _ => 0 };
        WriteText(part.Mentions, x, y + (lines.Length * DiagramTextMetrics.LineHeight) - 6);
        var isNamed = view.CanGrow || (view.HasWords && part.Mentions[0].Step <= view.Step);
        foreach (var (index, line) in lines.Index().Where(_ => isNamed))
        {
            _svg.Append(
                Invariant($"<text class=\"name\" x=\"{x}\" y=\"{y + (index * DiagramTextMetrics.LineHeight)}\">"))
                .Append(WebUtility.HtmlEncode(line)).Append("</text>");
        }

        _svg.Append("</g>");
    }

    private void OpenGroup(string classes, ImmutableArray<DiagramMention> mentions, bool isMarked) => _svg
        .Append(Invariant($"<g class=\"{classes}{(isMarked ? " marked" : "")}\""))
        .Append(FormatStateAttributes(step => GetState(mentions, step)))
        .Append('>');

    private void WriteText(ImmutableArray<DiagramMention> mentions, int x, int y, string anchor = "")
    {
        var all = view.CanGrow ? mentions.Select(mention => mention.Words) : [GetTextAt(mentions, view.Step)];
        foreach (var words in all.Distinct(StringComparer.Ordinal).Where(words => view.HasWords && words.Length > 0))
        {
            _svg.Append(Invariant($"<text class=\"note{anchor}\" x=\"{x}\" y=\"{y}\""))
                .Append(FormatStateAttributes(step => GetTextAt(mentions, step) == words ? 's' : 'l'))
                .Append(Invariant($">{WebUtility.HtmlEncode(words)}</text>"));
        }
    }

    private string FormatStateAttributes(Func<int, char> at)
    {
        var all = string.Concat(Enumerable.Range(0, diagram.Steps.Length + 1).Select(at));
        return $" data-now=\"{at(view.Step)}\"{(view.CanGrow ? $" data-steps=\"{all}\"" : "")}";
    }

    private static char GetState(ImmutableArray<DiagramMention> mentions, int step)
    {
        if (mentions.FirstOrDefault(mention => mention.Step == step) is { } now)
        {
            return now.IsBroken ? 'b' : 'n';
        }

        return mentions[0].Step > step ? 'l' : 's';
    }

    private static string GetTextAt(ImmutableArray<DiagramMention> mentions, int step) =>
        mentions.LastOrDefault(mention => mention.Words.Length > 0
            && (mention.Step == step || (mention.Step < step && !mention.IsBroken)))?.Words ?? "";
}

/// <summary>How a diagram is shown.</summary>
/// <param name="Step">The step's index. Past the last step, everything is shown and nothing is highlighted.</param>
/// <param name="CanGrow">Whether it has what a script needs to show the other steps.</param>
/// <param name="HasWords">Whether it has names and labels, or only shapes.</param>
/// <param name="Marked">The indexes of the parts that stand out.</param>
internal sealed record DiagramView(int Step, bool CanGrow, bool HasWords, IReadOnlyCollection<int> Marked);
