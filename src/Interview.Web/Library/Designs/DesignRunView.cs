using Interview.Mocks.Designs;
using Interview.Mocks.Whiteboards;
using Interview.Playback.Drawing;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Web.Library.Designs;

/// <summary>The view model of a run with sliders: of the worked design, or of a challenge's drawing.</summary>
public sealed class DesignRunView
{
    private const int MaxStops = 20;

    internal DesignRunView(QuestionBank bank, MockInterview mock, string? drawing)
    {
        Mock = mock;
        Drawing = drawing;
        Drawn = drawing is null ? null : new(Workload, bank.Capacities, Whiteboard.Parse(drawing));
        Model = Drawn?.Model ?? new(Workload.Workload, bank.Capacities, Workload.GetWorkedDesign());
        Widget = new(Model.Workload, bank.Capacities, Drawn is null ? Workload.GetWorkedDesign : _ => Model.Design);
    }

    internal MockInterview Mock { get; }

    internal string? Drawing { get; }

    internal MockWorkload Workload => Mock.Workload!;

    /// <summary>The user's drawing, or null for the worked design.</summary>
    internal DrawnDesign? Drawn { get; }

    internal DesignModel Model { get; }

    internal DesignWidget Widget { get; }

    internal (WidgetModel Widget, string Layout) Result { get; private set; }

    /// <summary>Why the drawing can't run, or null if it can.</summary>
    internal string? Obstacle => Model switch
    {
        { Design.Boxes: [] } => "The board is empty. Draw a few boxes, and connect them with arrows.",
        _ when Model.Paths.Any(path => path.Stops.Count > MaxStops) => $"A request can pass up to {MaxStops} boxes.",
        _ when Drawn is { NeedsAnswer: true } && !Workload.AsksAboutOrder => "The load depends on your answer.",
        _ => null,
    };

    internal DesignRunView Run()
    {
        if (Obstacle is null)
        {
            // A drawing's answer is saved with its board, so the widget has no control for it.
            var choicePrompt = Drawn is null ? Workload.ChoicePrompt : null;
            Result = (Widget.CreateModel(DesignUrls.GetRunUrl(Mock), choicePrompt), DesignLayout.ToJson(Model));
        }

        return this;
    }

    internal static string Describe(Flow flow) =>
        $"{flow.Name}: {string.Join(", ", [DescribeRate(flow), .. ListFacts(flow), .. ListAllowances(flow)])}";

    internal static string DescribeRate(Flow flow) => $"{Prose.FormatNumber(flow.Rate * flow.Peak)} a second";

    /// <summary>Lists what a verdict can depend on, besides the rate.</summary>
    internal static IEnumerable<string> ListFacts(Flow flow)
    {
        if (flow.Items > 1)
        {
            yield return $"{Prose.FormatNumber(flow.Items)} items each";
        }

        if (flow.HotKeyRate > 0)
        {
            yield return $"{Prose.FormatNumber(flow.HotKeyRate)} for the hottest key";
        }

        if (flow.Connections > 0)
        {
            yield return Prose.FormatCount(flow.Connections, "connection");
        }

        if (flow.Bytes > 0)
        {
            yield return $"{LoadText.FormatAmount(LoadUnit.Bytes, flow.Bytes)} to keep";
        }

        if (flow.Size > 0)
        {
            yield return LoadText.FormatAmount(LoadUnit.Bandwidth, flow.PeakBitRate);
        }

        if (flow.Backlog is { } backlog)
        {
            yield return $"{backlog.Name} is {Prose.FormatNumber(backlog.Items)} requests, at no more than "
                + $"{Prose.FormatNumber(backlog.Quota)} a second";
        }

        if (flow.Deadline is { } deadline)
        {
            var due = $"due within {LoadText.FormatWait(deadline)}";
            yield return flow.Backlog is null ? due : $"the others are {due}";
        }
    }

    private static IEnumerable<string> ListAllowances(Flow flow)
    {
        if (flow.HitRate is { } hitRate)
        {
            yield return $"{100 * hitRate.Worst:0} to {Prose.FormatPercent(hitRate.Best)} cacheable";
        }

        if (flow.MayPause)
        {
            yield return "may pause";
        }
    }
}
