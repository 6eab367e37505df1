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
public sealed class DiagramSvgWriter(MockDiagram diagram, DiagramView view)
{
    private readonly StringBuilder _svg = new();

    public string Render(DiagramLayout layout)
    {
        foreach (var arrow in layout.Arrows)
        {
            OpenGroup(arrow.Arrow.IsDashed ? "wire dashed" : "wire", arrow.Arrow.Mentions);
            _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildPath(arrow)}\"/>"));
            _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildArrowheads(arrow)}\"/>"));
            if (!arrow.Label.IsEmpty)
            {
                WriteLabel(arrow);
            }

            _svg.Append("</g>");
        }

        foreach (var part in layout.Parts)
        {
            WritePart(part);
        }

        return _svg.ToString();
    }

    /// <summary>Keeps a label close to the arrow beside it, however short the step's text is.</summary>
    private void WriteLabel(PlacedArrow arrow)
    {
        var label = arrow.Label;
        var verticalLegXs = DiagramBounds.GetSegmentBoxes(arrow.Line, margin: 0)
            .Where(leg => leg.Width == 0 && leg.Top <= label.Top && leg.Bottom >= label.Bottom)
            .Select(leg => leg.X).ToArray();
        var baseline = label.Bottom - 3;
        if (verticalLegXs.Contains(label.Left - ArrowPlacer.LabelGap))
        {
            WriteText(arrow.Arrow.Mentions, label.Left, baseline, " starts");
        }
        else if (verticalLegXs.Contains(label.Right + ArrowPlacer.LabelGap))
        {
            WriteText(arrow.Arrow.Mentions, label.Right, baseline, " ends");
        }
        else
        {
            WriteText(arrow.Arrow.Mentions, label.X + (label.Width / 2), baseline);
        }
    }

    private void WritePart(PlacedPart placed)
    {
        var (part, box, lines) = placed;
        OpenGroup($"node {part.Shape.ToString().ToLowerInvariant()}", part.Mentions);
        _svg.Append(Invariant($"<path d=\"{DiagramShapes.BuildPath(placed)}\"/>"));

        // The name is centered while the part has no note, and moves up when a note appears.
        var offset = GetTextOffset(part.Shape);
        var nameHeight = lines.Length * DiagramTextMetrics.LineHeight;
        var x = box.X + (box.Width / 2) + offset.X;
        var y = box.Y + ((box.Height - nameHeight) / 2) + 11 + offset.Y;
        WriteText(part.Mentions, x, y + nameHeight - 6);
        var isNamed = view.CanGrow || (view.HasWords && part.Mentions[0].Step <= view.Step);
        if (isNamed)
        {
            foreach (var (index, line) in lines.Index())
            {
                var baseline = y + (index * DiagramTextMetrics.LineHeight);
                _svg.Append(Invariant($"<text class=\"name\" x=\"{x}\" y=\"{baseline}\">"))
                    .Append(WebUtility.HtmlEncode(line))
                    .Append("</text>");
            }
        }

        _svg.Append("</g>");
    }

    private static (int X, int Y) GetTextOffset(PartShape shape) => shape switch
    {
        PartShape.Database => (0, 4),
        PartShape.Cache => (-2, 2),
        _ => (0, 0),
    };

    private void OpenGroup(string classes, ImmutableArray<DiagramMention> mentions)
    {
        _svg.Append(Invariant($"<g class=\"{classes}\""))
            .Append(FormatStateAttributes(step => GetState(mentions, step)))
            .Append('>');
    }

    private void WriteText(ImmutableArray<DiagramMention> mentions, int x, int y, string anchor = "")
    {
        if (!view.HasWords)
        {
            return;
        }

        var texts = view.CanGrow ? mentions.Select(mention => mention.Words) : [GetTextAt(mentions, view.Step)];
        foreach (var words in texts.Distinct(StringComparer.Ordinal).Where(words => words.Length > 0))
        {
            _svg.Append(Invariant($"<text class=\"note{anchor}\" x=\"{x}\" y=\"{y}\""))
                .Append(FormatStateAttributes(step => GetTextAt(mentions, step) == words ? 's' : 'l'))
                .Append(Invariant($">{WebUtility.HtmlEncode(words)}</text>"));
        }
    }

    private string FormatStateAttributes(Func<int, char> getState)
    {
        var attributes = $" data-now=\"{getState(view.Step)}\"";
        if (view.CanGrow)
        {
            var states = string.Concat(Enumerable.Range(0, diagram.Steps.Length + 1).Select(getState));
            attributes += $" data-steps=\"{states}\"";
        }

        return attributes;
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
        mentions.LastOrDefault(mention => mention.Words.Length > 0 && AppliesAt(mention, step))?.Words ?? "";

    private static bool AppliesAt(DiagramMention mention, int step) =>
        mention.IsBroken ? mention.Step == step : mention.Step <= step;
}

/// <summary>How a diagram is shown.</summary>
/// <param name="Step">The step's index. Past the last step, everything is shown and nothing is highlighted.</param>
/// <param name="CanGrow">Whether it has what a script needs to show the other steps.</param>
/// <param name="HasWords">Whether it has names and labels, or only shapes.</param>
public sealed record DiagramView(int Step, bool CanGrow, bool HasWords);
