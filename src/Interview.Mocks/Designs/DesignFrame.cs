using System.Text.Json;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Shows a design in one situation.</summary>
/// <param name="selected">The box that the sliders resize.</param>
internal sealed class DesignFrame(DesignModel model, Conditions conditions, DesignBox? selected)
{
    private static readonly string[] SizeControls = ["shards", "copies", "machines"];

    private readonly DesignRun _run = model.Run(conditions);
    private readonly DesignFinding[] _findings = [.. model.ListFindings(conditions)];

    public static string GetLabel(DesignOutcome outcome) => outcome switch
    {
        DesignOutcome.Holds => "Fits",
        DesignOutcome.Breaks => "Fails",
        _ => "Can't tell",
    };

    /// <summary>The query that selects a box, and moves the sliders to its size.</summary>
    public static string Select(DesignBox? box)
    {
        var size = box?.Kind == BoxKind.Service
            ? $"shards=0&copies=0&machines={box.Copies ?? 0}"
            : $"shards={box?.Shards ?? 0}&copies={box?.Copies ?? 0}&machines=0";
        return $"selected={Uri.EscapeDataString(box?.Id ?? "")}&{size}";
    }

    public WidgetFrame Create(string query)
    {
        var (sentence, detail) = DesignText.Summarize(model, conditions);
        var sizeOutcome = model.Machines > model.Workload.Budget ? DesignOutcome.Breaks : Judge(selected);
        var boxes = DesignLayout.ListBoxes(model);
        var picture = new DesignScene(boxes.ConvertAll(DrawBox), [.. ListFailingArrows(boxes)], DescribeCapacity());
        return new WidgetFrame
        {
            Query = query,
            Outcome = Judge(box: null),
            ControlOutcomes = SizeControls.ToDictionary(name => name, _ => sizeOutcome, StringComparer.Ordinal),
            Sentence = [new(sentence)],
            Formula = [new(detail)],
            Figures =
            [
                new("At the peak", Describe(DesignCheck.Peak)),
                new("Machine down", Describe(DesignCheck.Machine)),
                new("Zone down", model.Workload.SurvivesZone ? Describe(DesignCheck.Zone) : "Not asked"),
                new("Machines", $"{Prose.FormatNumber(model.Machines)}/{Prose.FormatNumber(model.Workload.Budget)}"),
            ],
            Hint = conditions.Traffic == 1 && selected is not null
                ? "Each box shows how full it is. Tap one to resize it."
                : "The checks below are for the task's peak, 1×.",
            Picture = JsonSerializer.SerializeToElement(picture.ToJson()),
            Time = 0,
            Taps = [.. _run.Boxes.Select(result => Select(result.Box))],
            ChallengeHints = [DesignText.FindChallengeHint(model)],
        };
    }

    private static string FormatSize(DesignBox box) => box switch
    {
        { Kind: BoxKind.Service, Copies: { } count } => Prose.FormatCount(count, "machine"),
        { Kind: BoxKind.Service } => "autoscaled",
        { Shards: { } shards, Copies: { } copies } =>
            $"{Prose.FormatCount(shards, LoadText.GetSizeUnit(box))} × {Prose.FormatCount(copies, "copy", "copies")}",
        { Shards: { } shards } => Prose.FormatCount(shards, LoadText.GetSizeUnit(box)),
        _ => "managed",
    };

    /// <summary>Shows the best case if even that overloads, the worst case if even that fits, or else both.</summary>
    private static string FormatLoad(BoxResult result)
    {
        var best = result.Best.Utilization;
        var worst = result.Worst.Utilization;
        if (best > 1)
        {
            return $"at least {LoadText.FormatPercent(best)}";
        }

        if (result.Box.Shards is null || result.Box.Copies is null)
        {
            return result.Best.Need == result.Worst.Need
                ? $"needs {Prose.FormatNumber(result.Best.Need)}"
                : $"needs {Prose.FormatNumber(result.Best.Need)} to {Prose.FormatNumber(result.Worst.Need)}";
        }

        if (worst <= 1)
        {
            return $"at most {LoadText.FormatPercent(Math.Max(0.01, worst))}";
        }

        return $"{Math.Round(100 * best)} to {LoadText.FormatPercent(worst)}";
    }

    /// <summary>A missed deadline is found on the paths, and shown with the peak.</summary>
    private static DesignCheck GetCheck(DesignFinding finding) =>
        finding.Rule == DesignRule.Blocked ? DesignCheck.Peak : finding.Check;

    /// <summary>The outcome for one box, or for the whole design.</summary>
    private DesignOutcome Judge(DesignBox? box)
    {
        var findings = Array.FindAll(_findings, finding => box is null || finding.Box == box);
        if (findings.Any(finding => finding.IsFault))
        {
            return DesignOutcome.Breaks;
        }

        var mayOverload = _run.Boxes.Any(result => (box is null || result.Box == box) && result.Worst.Utilization > 1);
        return findings.Length > 0 || mayOverload || selected is null ? DesignOutcome.Unavailable : DesignOutcome.Holds;
    }

    private string Describe(DesignCheck check)
    {
        var findings = model.AllFindings.Where(finding => finding.Rule != DesignRule.Budget).ToList();
        if (findings.Exists(finding => finding.IsFault && GetCheck(finding) == check))
        {
            return "Fails";
        }

        var isUndecided = findings.Exists(finding =>
            finding.Check is DesignCheck.Paths || finding.Check == check || finding.Rule == DesignRule.NotSized);
        var utilization = model.AtPeak.Boxes.Max(result => (double?)result.Worst.Utilization);
        return isUndecided || utilization is null or > 1 ? "Can't tell" : "No fault";
    }

    /// <summary>The steps that lead to the headline's fault, as pairs of indexes into the boxes.</summary>
    private IEnumerable<int[]> ListFailingArrows(List<DesignBox> boxes) =>
        from fault in _findings.Where(finding => finding.IsFault).Take(1)
        from path in model.Paths
        let stepsToFault = path.Stops.ToList().FindIndex(box => box == fault.Box)
        from step in path.Stops.Zip(path.Stops.Skip(1)).Take(stepsToFault)
        select new[] { boxes.IndexOf(step.First), boxes.IndexOf(step.Second) };

    private string DescribeCapacity()
    {
        var result = _run.Boxes.FirstOrDefault(result => result.Box == selected);
        if (result is null)
        {
            return "";
        }

        var load = result.Best.Utilization > 1 ? result.Best : result.Worst;
        if (load.Tightest.Terms.MaxBy(term => term.Utilization) is not { } mainTerm)
        {
            return "";
        }

        var capacity = model.FindCapacity(result.Box.Kind, mainTerm.Unit)!;
        return $"I assume that one {DesignText.GetName(result.Box.Kind)} machine takes "
            + $"{LoadText.FormatRange(mainTerm.Unit, capacity)}.";
    }

    private SceneBox DrawBox(DesignBox box)
    {
        if (_run.Boxes.FirstOrDefault(result => result.Box == box) is not { } result)
        {
            var isKnownKindOnPath = box.Kind != BoxKind.Other && model.Paths.Any(path => path.Stops.Contains(box));
            var note = isKnownKindOnPath && !box.HasMachines ? "assumed to scale" : "not judged";
            return new(box.Name, box.Kind == BoxKind.Client ? null : note);
        }

        var load = conditions.CountCopies(box) == 0 ? "down" : FormatLoad(result);
        return new(box.Name, FormatSize(box))
        {
            Load = load,
            Outcome = Judge(box),
            Bar = [result.Best.Utilization, result.Worst.Utilization],
            IsSelected = box == selected,
            IsHit = conditions.IsZoneDown || conditions.MachineDown == box.Id,
            Target = new($"{box.Name}, {FormatSize(box)}: {load}. {GetLabel(Judge(box))}", Select(box)),
        };
    }

    private sealed record DesignScene(List<SceneBox> Boxes, int[][] FailingArrows, string Capacity) : StageScene
    {
        public override string Kind => "design";
    }

    private sealed record SceneBox(string Name, string? Note)
    {
        public string? Load { get; init; }

        public DesignOutcome? Outcome { get; init; }

        /// <summary>The utilization in the best and the worst case.</summary>
        public double[]? Bar { get; init; }

        public bool IsSelected { get; init; }

        public bool IsHit { get; init; }

        public TapTarget? Target { get; init; }
    }
}
