using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Pictures;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Splits a document into text and figures.</summary>
internal static class DocumentParts
{
    private const string ScenarioPrefix = "/scenarios/";

    /// <summary>Returns the parts in order. A paragraph with only a valid scenario link becomes a figure.</summary>
    /// <param name="body">The Markdown body that contains the blocks.</param>
    /// <param name="within">The blocks, in order.</param>
    /// <param name="faults">Where to report what is wrong in a picture.</param>
    public static ImmutableArray<DocumentPart> Split(MarkdownBody body, IEnumerable<Block> within, FaultList faults)
    {
        var parts = ImmutableArray.CreateBuilder<DocumentPart>();
        var blocks = new List<Block>();
        foreach (var block in within)
        {
            var figure = ReadFigure(block) ?? ReadDrawing(block) ?? PictureReader.Read(block, body, faults);
            if (figure is null)
            {
                blocks.Add(block);
            }
            else
            {
                AddText();
                parts.Add(figure);
            }
        }

        AddText();
        return parts.ToImmutable();

        void AddText()
        {
            if (blocks.Count > 0)
            {
                parts.Add(new TextPart(body.Render(blocks)));
                blocks.Clear();
            }
        }
    }

    private static DrawingPart? ReadDrawing(Block block)
    {
        if (MarkdownBody.LoneLink(block) is not { } link)
        {
            return null;
        }

        // A drawing's URL has the form /images/guides/name.svg.
        var isDrawing = link.Address.Split('/', '.') is ["", "images", "guides", _, "svg"];
        return isDrawing ? new DrawingPart(link.Address, link.Words) : null;
    }

    private static FigurePart? ReadFigure(Block block)
    {
        if (MarkdownBody.LoneLink(block) is not { } link
            || !link.Address.StartsWith(ScenarioPrefix, StringComparison.Ordinal))
        {
            return null;
        }

        var scenario = link.Address[ScenarioPrefix.Length..];
        var problems = ScenarioLink.FindProblems(ScenarioLink.WithoutSlots(scenario));
        return problems.IsEmpty ? new FigurePart(scenario, link.Words) : null;
    }
}
