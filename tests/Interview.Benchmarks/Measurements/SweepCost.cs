using Interview.Benchmarks.Apps;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Simulation.Scenarios;

namespace Interview.Benchmarks.Measurements;

/// <summary>The CPU time that it takes to compute a frame for each value of each control in view.</summary>
internal static class SweepCost
{
    private const int ReportedSweeps = 5;

    public static IEnumerable<Figure> Measure()
    {
        var slowest = QuestionBank.Load(PublishedApps.Content).Stories
            .Select(story => new WidgetDefinition(ScenarioCatalog.Find(story.Slug)!, story))
            .Select(widget => TimeSweeps(widget).MaxBy(sweep => sweep.Ms))
            .OrderByDescending(sweep => sweep.Ms)
            .ToList();
        var median = slowest[slowest.Count / 2] with { Name = "the median scenario" };
        return slowest.Take(ReportedSweeps).Prepend(median).Select(sweep =>
            new Figure($"slowest sweep of {sweep.Name}", $"{sweep.Ms:0} ms"));
    }

    /// <summary>Sweeps both panels from each preset, and from the first with each control at its far end.</summary>
    private static IEnumerable<(string Name, double Ms)> TimeSweeps(WidgetDefinition widget)
    {
        var opening = widget.Presets[0].Query;
        var extremes = widget.Controls.SelectMany(control => (control.IsSlider ? [control.Values[^1]] : control.Values)
            .Select(value => $"{control.Name}={value}&{opening}"));
        TimeSweep(widget, opening, widget.Controls); // Warm up.
        return
            from query in widget.Presets.Select(preset => preset.Query).Concat(extremes)
                .DistinctBy(query => FrameKey.Parse(widget.Scenario, query))
            from panel in widget.Controls.GroupBy(control => control.Hue is null ? "more" : "main")
            select ($"{widget.Scenario.Id}?{query} ({panel.Key} settings)", TimeSweep(widget, query, panel));
    }

    private static double TimeSweep(WidgetDefinition widget, string query, IEnumerable<WidgetControl> controls)
    {
        var start = Environment.CpuUsage.TotalTime;
        var keys = controls.SelectMany(control => control.Values.Select(value => $"{control.Name}={value}&{query}"))
            .Select(changed => FrameKey.Parse(widget.Scenario, changed));
        foreach (var key in keys.Distinct())
        {
            var run = key.Scenario.Run(key.Settings, key.Seed);
            _ = WidgetFrame.Create(widget, key.Settings, GetRun).ToJson();

            ScenarioRun GetRun(Settings settings) =>
                settings.Equals(key.Settings) ? run : key.Scenario.Run(settings, key.Seed);
        }

        return (Environment.CpuUsage.TotalTime - start).TotalMilliseconds;
    }
}
