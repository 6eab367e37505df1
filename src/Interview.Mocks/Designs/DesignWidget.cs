using System.Globalization;
using Interview.Playback.Runs;
using Interview.Playback.Widgets;
using Interview.Simulation.Designs;
using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Designs;

/// <summary>The controls of a design's run, and the queries that hold their values.</summary>
/// <remarks>
/// A query has each box's size, as in <c>shards.b1=4</c>. The sliders' own parameters apply to the selected box.
/// </remarks>
/// <param name="getDesign">Returns the design for one of the workload's options.</param>
public sealed class DesignWidget(
    Workload workload, IReadOnlyList<Capacity> capacities, Func<string?, Design> getDesign)
{
    private const decimal MinTraffic = 0.05m;
    private const decimal MaxTraffic = 100;

    private static readonly double[] TrafficStops = [0.05, 0.1, 0.2, 0.5, 1, 1.5, 2, 3, 5, 10, 20, 50, 100];
    private static readonly double[] CountStops =
        [0, 1, 2, 3, 4, 5, 6, 8, 12, 16, 24, 32, 48, 64, 100, 200, 500, 1000, 2000, 5000];

    private static readonly WidgetControl[] Controls =
    [
        CreateSlider("traffic", "Traffic", "1× is the peak", TrafficStops, hue: 0),
        CreateChoice("down", "Take down", ["nothing", "machine", "zone"]),
        CreateSlider("shards", "Shards", "split the data", CountStops, hue: 1) with { ZeroLabel = "Managed" },
        CreateSlider("copies", "Copies", "of each shard", [0, 1, 2, 3, 4, 5, 6], hue: 2) with { ZeroLabel = "Any" },
        CreateSlider("machines", "Machines", "share the load", CountStops, hue: 2) with { ZeroLabel = "Auto" },
    ];

    /// <summary>Lays out the widget.</summary>
    /// <param name="choicePrompt">Labels a control for the workload's options. Null leaves it out.</param>
    public WidgetModel CreateModel(string url, string? choicePrompt)
    {
        var frame = CreateFrame("");
        var words = workload.Options.DistinctBy(option => option.Id, StringComparer.Ordinal)
            .ToDictionary(option => $"choice={option.Id}", option => option.Name, StringComparer.Ordinal);
        var controls = Controls.ToList();
        if (choicePrompt is not null)
        {
            controls.Insert(1, CreateChoice("choice", choicePrompt, [.. workload.Options.Select(option => option.Id)]));
        }

        return new WidgetModel(frame, url, [.. controls])
        {
            Query = frame.Query,
            Words = new SettingWords(words),
            GetLabel = DesignFrame.GetLabel,
        };
    }

    public WidgetFrame CreateFrame(string query)
    {
        var values = UrlQuery.Parse(query);
        var design = getDesign(values["choice"].FirstOrDefault());
        var model = new DesignModel(
            workload, capacities, design with { Boxes = [.. design.Boxes.Select(box => Resize(box, values))] });
        var boxes = model.AtPeak.Boxes.OrderByDescending(load => load.Worst.Utilization)
            .Select(load => load.Box).ToList();
        var selected = boxes.Find(box => box.Id == values["selected"].FirstOrDefault())
            ?? boxes.Find(box => box == model.FirstFault?.Box)
            ?? boxes.FirstOrDefault();
        var traffic = decimal.TryParse(values["traffic"].FirstOrDefault(), CultureInfo.InvariantCulture, out var number)
            ? (double)Math.Clamp(number, MinTraffic, MaxTraffic)
            : 1;
        var down = values["down"].FirstOrDefault(value => value is "machine" or "zone" or "nothing", "nothing");
        var machineDown = down == "machine" ? selected?.Id : null;
        var conditions = new Conditions(traffic, machineDown, down == "zone");
        var sizes = boxes.SelectMany(box => new KeyValuePair<string, string?>[]
        {
            new($"shards.{box.Id}", box.Kind == BoxKind.Service ? null : $"{box.Shards ?? 0}"),
            new($"copies.{box.Id}", $"{box.Copies ?? 0}"),
        });
        var canonicalQuery = UrlQuery.Append(
            FormattableString.Invariant($"?traffic={traffic}&down={down}&{DesignFrame.Select(selected)}"),
            sizes.Append(new("choice", design.Choice)));
        return new DesignFrame(model, conditions, selected).Create(canonicalQuery[1..]);
    }

    private static DesignBox Resize(DesignBox box, ILookup<string, string> values)
    {
        var shards = Read(name: "shards", slider: "shards", box.Shards);
        return box with
        {
            Shards = shards,
            Copies = Read(name: "copies", slider: box.Kind == BoxKind.Service ? "machines" : "copies", box.Copies),
            IsSingleServer = box.IsSingleServer && shards == box.Shards,
        };

        int? Read(string name, string slider, int? drawn)
        {
            var isSelected = values["selected"].FirstOrDefault() == box.Id;
            if (isSelected && values[slider].Any())
            {
                return DrawnDesign.ParseCount(values[slider].First());
            }

            return values[$"{name}.{box.Id}"].Select(DrawnDesign.ParseCount).FirstOrDefault(drawn);
        }
    }

    private static WidgetControl CreateSlider(string name, string label, string note, double[] stops, int hue)
    {
        Parameter range = name == "traffic"
            ? new DecimalNumber(name, label, note, Unit: "×", MinTraffic, MaxTraffic, Default: 1)
            : new WholeNumber(name, label, note, Unit: "", Min: 0, Max: DrawnDesign.MaxCount, Default: 0);
        var values = stops.Select(stop => stop.ToString(CultureInfo.InvariantCulture));
        return new(range, label, [.. values]) { Note = note, Hue = hue };
    }

    private static WidgetControl CreateChoice(string name, string label, string[] values) =>
        WidgetControl.Create(new OneOf(name, label, label, [.. values]), label);
}
