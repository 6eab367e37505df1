using System.Drawing;
using Interview.Architecture.Tests;
using Interview.Playback.Diagrams;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Playback.Tests;

/// <summary>The diagrams of all mock interviews, laid out for both kinds of screen.</summary>
public sealed class DiagramLayoutTests
{
    private readonly QuestionBank _bank = ShippedContent.Bank;

    [Fact]
    [Trait("Category", "Sampled")]
    public void Nothing_overlaps_and_every_label_has_a_place() => Assert.Empty(
        from mock in Sweep.Sample(_bank.Mocks)
        from screen in new[] { DiagramViewport.Wide, DiagramViewport.Narrow }
        from fault in Faults(DiagramLayout.Compute(mock.Diagram, screen))
        select $"{mock.Slug}, in {screen.Columns} columns: {fault}");

    [Fact]
    [Trait("Category", "Sampled")]
    public void On_a_phone_each_fits_above_its_text_at_nearly_full_size() => Assert.Empty(
        from mock in Sweep.Sample(_bank.Mocks)
        let size = DiagramLayout.Compute(mock.Diagram, DiagramViewport.Narrow).Bounds.Size
        where size.Width > 400 || size.Height > 420
        select $"{mock.Slug}: {size}");

    [Fact]
    public void Each_grows_through_three_stages_at_least() => Assert.All(
        _bank.Mocks, mock => Assert.InRange(mock.Diagram.Steps.DistinctBy(step => step.Stage).Count(), 3, 5));

    [Fact]
    public void Parts_that_all_point_at_each_other_get_wider_gaps()
    {
        var all = Enumerable.Range(0, 5).ToArray();
        var tangle = new MockDiagram(
            [.. all.Select(part => new DiagramPart($"Node {part}", PartShape.Service, [new(0, "", false)]))],
            [
                .. from one in all
                   from other in all.Skip(one + 1)
                   select new DiagramArrow(one, other, false, false, [new(0, "gossip", false)]),
            ],
            [new DiagramStep(0, 0, "Gossip", [])]);

        Assert.Empty(Faults(DiagramLayout.Compute(tangle, DiagramViewport.Narrow)));
    }

    /// <summary>Arrows may cross each other. Nothing else may touch.</summary>
    private static IEnumerable<string> Faults(DiagramLayout layout)
    {
        var arrows = layout.Arrows.Select(arrow => (Name: GetName(arrow), arrow.Arrow, arrow.Line, arrow.Label));
        var areas = layout.Parts.Select(part => (part.Part.Name, Area: Rectangle.Inflate(part.Box, -1, -1)))
            .Concat(arrows.Where(arrow => !arrow.Label.IsEmpty).Select(arrow => (arrow.Name, Area: arrow.Label)));
        var legs = arrows.SelectMany(
            arrow => DiagramBounds.GetSegmentBoxes(arrow.Line, 1).Select(leg => (arrow.Name, Area: leg)));
        return
        [
            .. from one in areas
               from other in areas.Concat(legs)
               where one.Name != other.Name && one.Area.IntersectsWith(other.Area)
               select $"{other.Name} covers {one.Name}",
            .. from one in legs
               from other in legs
               let shared = Rectangle.Intersect(one.Area, other.Area)
               where one.Name != other.Name && Math.Max(shared.Width, shared.Height) > 2
               select $"{other.Name} runs along {one.Name}",
            .. from arrow in arrows
               where arrow.Label.Width < DiagramTextMetrics.MeasureWidest(arrow.Arrow.Mentions)
               select $"{arrow.Name} has no room for its label",
            .. from part in layout.Parts
               where part.Lines.Max(DiagramTextMetrics.MeasureName) > part.Box.Width
               select $"{part.Part.Name} is wider than its box",
        ];

        string GetName(PlacedArrow arrow) =>
            $"{layout.Parts[arrow.Arrow.From].Part.Name} -> {layout.Parts[arrow.Arrow.To].Part.Name}";
    }
}
