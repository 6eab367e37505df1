using Interview.Mocks.Designs;
using Interview.Mocks.Whiteboards;
using Interview.Playback.Drawing;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Library.Designs;

/// <summary>The view model of a design's run: a step of its setup, or its result.</summary>
public sealed class DesignRunView
{
    private const int MaxGroupOptions = 20;

    internal DesignRunView(QuestionBank bank, MockInterview mock, string? drawing)
    {
        Mock = mock;
        Drawn = drawing is null ? null : new(Workload, bank.Capacities, Whiteboard.Parse(drawing));
        Model = Drawn?.Model ?? new(Workload.Workload, bank.Capacities, Workload.GetWorkedDesign());
        Widget = new(Model.Workload, bank.Capacities, Drawn is null ? Workload.GetWorkedDesign : _ => Model.Design);
    }

    internal MockInterview Mock { get; }

    internal MockWorkload Workload => Mock.Workload!;

    /// <summary>The user's drawing, or null for the worked design.</summary>
    internal DrawnDesign? Drawn { get; }

    internal DesignModel Model { get; }

    internal DesignWidget Widget { get; }

    internal SetupStep Step { get; private set; }

    internal (WidgetModel Widget, string Layout) Result { get; private set; }

    internal IEnumerable<DesignBox> Ungrouped => Model.Design.Boxes.Where(box => box.SameAs is null);

    /// <summary>Goes to a step, unless an earlier one still has to be confirmed.</summary>
    internal DesignRunView Open(SetupStep? step)
    {
        Step = ChooseStep(step);
        if (Step == SetupStep.Result)
        {
            // Another option changes the flows, so a drawing's paths would have to be confirmed again.
            var choicePrompt = Drawn is null ? Workload.ChoicePrompt : null;
            Result = (Widget.CreateModel(DesignUrls.GetRunUrl(Mock), choicePrompt), DesignLayout.ToJson(Model));
        }

        return this;
    }

    internal IEnumerable<SelectOption> ListKinds(DesignBox box) =>
    [
        .. Enum.GetValues<BoxKind>()
            .Select(kind => new SelectOption($"{kind}", Prose.Capitalize(DesignText.GetName(kind)))),
        .. ListPossibleGroups(box)
            .Select(other => new SelectOption(DrawnDesign.GroupPrefix + other.Id, $"Part of {other.Name}", "Group")),
    ];

    /// <summary>Whether a durable flow would depend on this cache or queue to keep its data.</summary>
    internal bool AsksAboutDisk(DesignBox box)
    {
        if (box.Kind is not (BoxKind.Cache or BoxKind.Queue))
        {
            return false;
        }

        return Model.Paths
            .Where(path => path.Flow.IsDurable && path.Stops.Contains(box))
            .Any(path => path.Home == box || !path.Home!.IsDurable);
    }

    /// <summary>Whether a deadline depends on the order in which this queue hands out its work.</summary>
    internal bool AsksAboutOrder(DesignBox box) => BacklogCheck.ListSharedQueues(Model.Paths).Contains(box);

    internal static string Describe(Flow flow) =>
        $"{flow.Name}: {string.Join(", ", DescribeLoad(flow).Concat(DescribeBehavior(flow)))}";

    private static IEnumerable<string> DescribeLoad(Flow flow)
    {
        yield return $"{Prose.FormatNumber(flow.Rate * flow.Peak)} a second at the peak";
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
    }

    private static IEnumerable<string> DescribeBehavior(Flow flow)
    {
        if (flow.Backlog is { } backlog)
        {
            yield return $"{Prose.FormatNumber(backlog.Items)} at once for {backlog.Name}";
        }

        if (flow.Deadline is { } deadline)
        {
            yield return $"due within {LoadText.FormatWait(deadline)}";
        }

        if (flow.HitRate is { } hitRate)
        {
            yield return $"{100 * hitRate.Worst:0} to {Prose.FormatPercent(hitRate.Best)} cacheable";
        }

        if (flow.MayPause)
        {
            yield return "may pause";
        }
    }

    private SetupStep ChooseStep(SetupStep? requested)
    {
        if (Drawn is null)
        {
            return SetupStep.Result;
        }

        var furthest = Drawn.IsHopeless ? SetupStep.Result : Drawn.NextStep;
        if (Drawn.Obstacle is not null && furthest is SetupStep.Counts or SetupStep.Result)
        {
            furthest = SetupStep.Paths;
        }

        // The steps are declared in the order in which they're taken.
        var isEarlierStep = requested >= SetupStep.Kinds && requested < furthest;
        return isEarlierStep ? requested!.Value : furthest;
    }

    /// <summary>Lists the boxes that a box can be part of: its current group first, then those of its kind.</summary>
    private IEnumerable<DesignBox> ListPossibleGroups(DesignBox box) => Ungrouped
        .Where(other => other.Id != box.Id)
        .Where(other => other.Kind != BoxKind.Client || other.Id == box.SameAs)
        .OrderByDescending(other => other.Id == box.SameAs)
        .ThenByDescending(other => other.Kind == box.Kind)
        .Take(MaxGroupOptions);
}
