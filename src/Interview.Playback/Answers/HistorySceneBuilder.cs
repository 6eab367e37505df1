using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Runs;
using Interview.Simulation.Histories;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Answers;

/// <summary>Draws a history, with the values that explain it or the operations that don't fit.</summary>
internal sealed class HistorySceneBuilder
{
    private readonly HistorySetup _setup;
    private readonly ImmutableArray<Operation<Request, string>> _operations;
    private readonly List<string> _clients;
    private readonly double _start;
    private readonly double _length;

    public HistorySceneBuilder(HistorySetup setup)
    {
        _setup = setup;
        _operations = setup.ReadOperations();
        _clients = [.. _operations.Select(operation => operation.Client).Distinct(StringComparer.Ordinal)];
        _start = _operations.Select(operation => operation.Call).DefaultIfEmpty().Min();
        var end = _operations.Select(operation => operation.Return ?? operation.Call).DefaultIfEmpty().Max();
        _length = Math.Max(1, end - _start);
    }

    private int RegisterLane => _clients.Count;

    public LanesScene Build()
    {
        var result = _setup.Check(_operations);
        var key = _operations.Select(operation => operation.Input.Key).FirstOrDefault("value");
        var scene = new LanesScene([.. _clients, Prose.Capitalize(key)]) { Begin = -0.04, End = 1.04 };
        foreach (var (index, operation) in _operations.Index())
        {
            var isWrong = result.Core?.Operations.Contains(index) == true;
            var look = isWrong ? SceneStyle.Wrong : GetStyle(operation);
            var lane = _clients.IndexOf(operation.Client);
            scene.Bars.Add(new Bar(lane, GetX(operation.Call), GetEnd(operation), FormatLabel(operation), lane, look)
            {
                Overlaps = DescribeOverlaps(operation),
            });
        }

        if (result.IsLegal)
        {
            AddValues(scene, result.Order);
        }
        else
        {
            scene.Bars.Add(new Bar(RegisterLane, 0, 1, "no order fits these results", Look: SceneStyle.Wrong));
        }

        return scene;
    }

    private static SceneStyle? GetStyle(Operation<Request, string> operation) =>
        operation.End == OperationEnd.Returned ? null : SceneStyle.Believed;

    private static string FormatLabel(Operation<Request, string> operation)
    {
        var isRead = operation.Input.Verb == Verb.Read;
        var value = isRead ? operation.Result : operation.Input.Value;
        var verb = isRead ? "reads" : "writes";
        var action = $"{verb} {value}".TrimEnd();
        return operation.End switch
        {
            OperationEnd.Unknown => $"{action}, and gets no answer|{action}",
            OperationEnd.Failed => $"{action}, and fails|fails",
            _ => $"{action}|{value}",
        };
    }

    /// <summary>Names the operations that are still running when this one starts.</summary>
    private string? DescribeOverlaps(Operation<Request, string> operation)
    {
        var earlier = _operations.OrderBy(other => other.Call).TakeWhile(other => other != operation).ToList();
        var running = earlier.Where(other => (other.Return ?? long.MaxValue) >= operation.Call)
            .Select(other => $"{other.Client}'s {(other.Input.Verb == Verb.Read ? "read" : "write")}")
            .ToList();
        if (running.Count > 0)
        {
            return $"which starts during {string.Join(" and ", running)}";
        }

        return earlier.Count == 0 ? null : "which starts after all earlier ones have ended";
    }

    private double GetX(long time) => (time - _start) / _length;

    private double GetEnd(Operation<Request, string> operation) => operation.Return is { } end ? GetX(end) : 1;

    /// <summary>Gives each operation an instant within its bar, in the checker's order.</summary>
    private void AddValues(LanesScene scene, ImmutableArray<int> order)
    {
        var value = _setup.Initial;
        var valueStart = scene.Begin;
        var instant = 0.0;
        foreach (var (position, index) in order.Index())
        {
            var operation = _operations[index];
            var earliest = Math.Max(instant, GetX(operation.Call));
            var latest = order[position..].Min(later => GetEnd(_operations[later]));
            instant = earliest + ((latest - earliest) / 3);
            scene.Arrows.Add(new Arrow(_clients.IndexOf(operation.Client), RegisterLane, instant, instant));
            if (operation.Input.Verb == Verb.Write)
            {
                scene.Bars.Add(new Bar(RegisterLane, valueStart, instant, value, Hue: 4, SceneStyle.Filled));
                value = operation.Input.Value;
                valueStart = instant;
            }
        }

        scene.Bars.Add(new Bar(RegisterLane, valueStart, scene.End, value, Hue: 0, SceneStyle.Filled));
    }
}
