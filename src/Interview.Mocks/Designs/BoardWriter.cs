using System.Text.Json;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Writes a design as a whiteboard's JSON, with everything confirmed.</summary>
internal static class BoardWriter
{
    private const int BoxWidth = 132;
    private const int BoxHeight = 66;
    private const int BoxSpacing = 220;

    public static string Write(MockWorkload workload, Design design)
    {
        var ids = design.Boxes.Index()
            .ToDictionary(box => box.Item.Id, box => $"b{box.Index + 1}", StringComparer.Ordinal);
        var run = new Dictionary<string, string?>(StringComparer.Ordinal) { ["choice"] = design.Choice };
        foreach (var box in design.Boxes)
        {
            run[$"kind.{ids[box.Id]}"] = box.SameAs is { } owner ? DrawnDesign.GroupPrefix + ids[owner] : $"{box.Kind}";
            run[$"shards.{ids[box.Id]}"] = $"{box.Shards}";
            run[$"copies.{ids[box.Id]}"] = $"{box.Copies}";
            run[$"fifo.{ids[box.Id]}"] = DrawnDesign.FormatAnswer(box.IsFifo);
        }

        foreach (var (flow, path) in design.Paths)
        {
            run[$"home.{flow}"] = path is [.., var home] ? ids[home] : "";
            run[$"path.{flow}"] = string.Join(' ', path.Select(id => ids[id]));
        }

        var boxes = design.Boxes.Select((box, index) =>
            new { id = ids[box.Id], x = index * BoxSpacing, y = 0, w = BoxWidth, h = BoxHeight, text = box.Name });
        var arrows = design.Arrows.Select(arrow => new { from = ids[arrow.From], to = ids[arrow.To] });

        // Confirm one step's proposals at a time, until the setup is complete.
        while (true)
        {
            var json = JsonSerializer.Serialize(new { boxes, arrows, run });
            var drawn = new DrawnDesign(workload, capacities: [], Whiteboard.Parse(json));
            if (drawn.NextStep == SetupStep.Result)
            {
                return json;
            }

            foreach (var proposal in drawn.Proposals.Where(proposal => proposal.Step == drawn.NextStep))
            {
                run[proposal.Field] = proposal.Value;
            }
        }
    }
}
