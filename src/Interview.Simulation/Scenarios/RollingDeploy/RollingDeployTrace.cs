using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>Builds the trace of a plan's steps and the pods' activity between them.</summary>
/// <param name="model">The plan and its outcome.</param>
internal sealed class RollingDeployTrace(RollingDeployModel model)
{
    private const int You = 0;
    private const int Pods = 1;
    private const int Table = 2;

    /// <summary>With more pods than this, the trace groups all but the first two and the last.</summary>
    private const int MaxUngroupedPods = 4;

    private const int FirstGroupedPod = 2;

    private readonly Rollout _rollout = new(model.Pods, model.Customers);
    private readonly TraceBuilder _trace = new(
        [new Lane("you", "engineer"), new Lane("pods", "service"), new Lane("table", "database")]);

    private DeployVersion _running = DeployVersion.Old;

    /// <summary>The trace index right after the latest failure, or null if there is none.</summary>
    private int? _brokenAt;

    public Trace Run()
    {
        foreach (var (stepIndex, step) in model.Steps.Index())
        {
            if (DeployVersion.Of(step) is { } version)
            {
                Deploy(version, IsLast(step));
            }
            else
            {
                Change(step, IsLast(step));
            }

            _trace.Name($"finishes step {stepIndex + 1}");
            var table = _rollout.Table;
            _trace.SetData(new FinishedStep(step, _running, table.Stored, table.Unseen, table.Failed));
        }

        var trace = _trace.Build();
        if (model.Table.Lost > 0)
        {
            return trace.WithViolation(trace.Events.Length, model.Loss);
        }

        if (_brokenAt is { } index)
        {
            return trace.WithViolation(index, model.Table.Failed > 0 ? model.Failure : model.Gap);
        }

        return trace;
    }

    private static string Sentence(string step) => step switch
    {
        RollingDeployScenario.Add => "You add the column mobile.",
        RollingDeployScenario.Copy => "You copy the numbers from phone to mobile, wherever mobile is empty.",
        RollingDeployScenario.Drop => "You drop the column phone.",
        _ => "You rename the column phone to mobile.",
    };

    private bool IsLast(string step) => step == model.Steps[^1];

    private void Change(string step, bool isLast)
    {
        _rollout.Table.Change(step);
        _trace.Deliver(
            You, Table, Sentence(step), "The table has changed.", Numbers(CustomerTable.Phone),
            Numbers(CustomerTable.Mobile));
        if (!isLast)
        {
            var unseenBefore = _rollout.Table.Unseen;
            _rollout.Serve();
            AddSignUps(_running, model.Pods, unseenBefore);
        }
    }

    private void Deploy(DeployVersion version, bool isLast)
    {
        var first = 0;
        while (first < model.Pods)
        {
            var isGrouped = model.Pods > MaxUngroupedPods && first == FirstGroupedPod;
            var next = isGrouped ? model.Pods - 1 : first + 1;
            Replace(first, next, version, isLast && next == model.Pods);
            first = next;
        }

        _running = version;
    }

    /// <summary>Replaces each pod from <paramref name="first"/> to just before <paramref name="next"/>.</summary>
    private void Replace(int first, int next, DeployVersion version, bool isLast)
    {
        var oldVersionSignUps = 0;
        var newVersionSignUps = 0;
        var unseenBefore = _rollout.Table.Unseen;
        for (var pod = first; pod < next; pod++)
        {
            _rollout.Replace(pod, version);
            if (!isLast)
            {
                _rollout.Serve();
            }

            oldVersionSignUps += _rollout.PodsWith(_running);
            newVersionSignUps += _rollout.PodsWith(version);
        }

        var which = next == first + 1 ? $"Pod {next} runs" : $"Pods {first + 1} to {next} run";
        _trace.Add(
            Pods, TraceEventKind.Local, $"{which} {version.Name} now.", new StateChange("replaced", $"{next}"));
        if (!isLast)
        {
            AddSignUps(_running, oldVersionSignUps, unseenBefore);
            AddSignUps(version, newVersionSignUps, unseenBefore);
        }
    }

    /// <summary>Adds the sign-ups of all pods that run one version to the trace.</summary>
    /// <param name="count">How many sign-ups there were.</param>
    /// <param name="unseenBefore">How many customers had seemed to have no number before them.</param>
    private void AddSignUps(DeployVersion version, int count, int unseenBefore)
    {
        if (count == 0)
        {
            return;
        }

        var isStored = _rollout.Table.Accepts(version);
        var customers = ProseNumber.Count(Figure.Grouped(count, 0), "customer");
        var eventIndex = _trace.Deliver(
            Pods, Table, $"Pods with {version.Name} sign up {customers}.",
            isStored ? "Their numbers are stored." : "That fails: the column doesn't exist.",
            Numbers(CustomerTable.Phone), Numbers(CustomerTable.Mobile));
        if (!isStored || _rollout.Table.Unseen > unseenBefore)
        {
            _brokenAt = eventIndex + 1;
        }
    }

    private StateChange Numbers(int column) => new(
        column == CustomerTable.Phone ? "phone" : "mobile",
        _rollout.Table.NumbersIn(column) is { } count ? Figure.Grouped(count, 0) : "no column");
}

/// <summary>A step of the plan, with the pods' version and the customer counts after it.</summary>
public sealed record FinishedStep(string Name, DeployVersion Version, int Stored, int Unseen, int Failed);
