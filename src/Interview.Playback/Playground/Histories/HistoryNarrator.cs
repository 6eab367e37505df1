using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Histories;

namespace Interview.Playback.Playground.Histories;

/// <summary>Narrates a history excerpt on the stage: one step per call and response, then the verdict.</summary>
/// <remarks>Only the order of calls and answers counts, so the picture's clock is the step.</remarks>
public sealed class HistoryNarrator
{
    private const int ReadHue = 0;
    private const int WriteHue = 1;

    private readonly HistoryReport _report;
    private readonly HistoryExcerpt _excerpt;
    private readonly ImmutableArray<(int Operation, bool IsReturn)> _steps;

    private HistoryNarrator(HistoryReport report, HistoryExcerpt part)
    {
        _report = report;
        _excerpt = part;
        var operations = part.Operations.Index();
        var calls = operations.Select(entry => (Time: entry.Item.Call, IsReturn: false, entry.Index));
        var returns = operations.Where(entry => entry.Item.Return is not null)
            .Select(entry => (Time: entry.Item.Return!.Value, IsReturn: true, entry.Index));
        _steps = [.. calls.Concat(returns).Order().Select(step => (step.Index, step.IsReturn))];
    }

    public static StagedRun Narrate(HistoryReport report, HistoryExcerpt part) =>
        new HistoryNarrator(report, part).Narrate();

    private string FormatClient(Operation<Request, string> operation) => operation.Client.All(char.IsAsciiDigit)
        ? $"{Prose.Capitalize(_report.File.ClientWord)} {TryPageText.Truncate(operation.Client, 20)}"
        : TryPageText.Truncate(operation.Client, 30);

    private static string FormatRequest(Operation<Request, string> operation) =>
        TryPageText.Truncate($"{operation.Input}", 50);

    /// <summary>A bar's alternative labels, from longest to shortest.</summary>
    private static string FormatLabels(Operation<Request, string> operation)
    {
        var result = operation.Result ?? "?";
        var value = FetchesValue(operation) ? result : operation.Input.Value;
        var arrow = FetchesValue(operation) ? "→" : "←";
        string[] labels = [HistoryLayout.FormatLabel(operation), $"{arrow} {value}", value];
        return string.Join('|', labels.Select(label => TryPageText.Truncate(label, 40).Replace('|', '¦')));
    }

    private static bool FetchesValue(Operation<Request, string> operation) =>
        operation.Input.Verb is Verb.Read or Verb.Dequeue;

    private StagedRun Narrate()
    {
        var opening = new Moment(
            _excerpt.Excerpt.IsWhole
                ? "Your history, as the clients saw it."
                : $"Your history, from operation {TryPageText.FormatNumber(_excerpt.Excerpt.First + 1)}.",
            "Each operation has to take effect at one moment between its call and its response.",
            [],
            IsKept: null,
            Event: null);
        var steps =
            _steps.Select(step => step.IsReturn ? NarrateResponse(step.Operation) : NarrateCall(step.Operation));
        var situation = new Situation("Your history", "", [], [opening, .. steps, NarrateVerdict()]);
        return new StagedRun("The history is linearizable", situation) { Picture = Draw() };
    }

    private LanesScene Draw()
    {
        var clients = new NodeAliases(_excerpt.Operations.Select(item => item.Client), NodeAliases.MaxLanes, "Others");
        var picture = new LanesScene(clients.Nodes) { End = _steps.Length + 1 };
        int GetLane(int operation) => clients.GetIndex(_excerpt.Operations[operation].Client);

        foreach (var (index, item) in _excerpt.Operations.Index())
        {
            var call = _steps.IndexOf((index, false));
            int end;
            if (item.Return is null)
            {
                // An operation without a response ends where the next one in its lane begins.
                var stepsBetween = _steps.Skip(call + 1).TakeWhile(step => GetLane(step.Operation) != GetLane(index));
                end = call + 1 + stepsBetween.Count();
            }
            else
            {
                end = _steps.IndexOf((index, true)) + 1;
            }

            var hue = FetchesValue(item) ? ReadHue : WriteHue;
            picture.Bars.Add(new(GetLane(index), call + 0.25, end, FormatLabels(item), hue, GetLook(index))
            {
                Lost = item.End == OperationEnd.Failed ? end : null,
            });
        }

        return picture;
    }

    private SceneStyle? GetLook(int index)
    {
        if (_excerpt.Marks.Find(index)?.Kind == "core")
        {
            return SceneStyle.Wrong;
        }

        return _excerpt.Operations[index].End == OperationEnd.Unknown ? SceneStyle.Believed : null;
    }

    private Moment NarrateCall(int index)
    {
        var operation = _excerpt.Operations[index];
        var why = $"At {_report.File.GetTime(operation.Call)}.";
        if (operation.Return is null)
        {
            why += " No response ever arrives: it can take effect at any later time, or never.";
        }

        var happens = $"{FormatClient(operation)} sends {FormatRequest(operation)}.";
        return new Moment(happens, why, [], IsKept: null, Event: null);
    }

    private Moment NarrateResponse(int index)
    {
        var operation = _excerpt.Operations[index];
        var client = FormatClient(operation);
        var request = FormatRequest(operation);
        var time = $"At {_report.File.GetTime(operation.Return!.Value)}.";
        if (operation.End == OperationEnd.Failed)
        {
            return new Moment(
                $"{client} learns that {request} failed.", $"{time} It had no effect.", [], IsKept: null, Event: null);
        }

        var response = TryPageText.Truncate(HistoryVerdictText.FormatResponse(operation), 30);
        var answer = response.Length > 0 ? response : "nothing";
        var mark = _excerpt.Marks.Find(index);
        var why = mark?.Kind switch
        {
            "order" => $"{time} It's number {mark.Sign} in an order that explains every result.",
            "core" => $"{time} This result is part of the contradiction.",
            "context" => $"{time} One of the contradictory results gets its value from this operation.",
            _ => time,
        };
        return new Moment($"{client} gets {answer} for {request}.", why, [], IsKept: null, Event: null);
    }

    private Moment NarrateVerdict()
    {
        var core = _report.Cores.FirstOrDefault(illegalCore => _excerpt.Indexes.Contains(illegalCore.Operations[^1]));
        var (happens, why, isKept) = _report.Linearizable.Outcome switch
        {
            Outcome.Legal => ("One order explains every result.", "The whole history is linearizable.", true),
            _ when core is not null =>
                (TryPageText.Truncate(_report.File.Explain(core), 140), "No order explains every result.", false),
            Outcome.Illegal => ("The history isn't linearizable.", "Look at the other operations, too.", false),
            _ => (
                "We can't tell if it's linearizable.",
                HistoryVerdictText.DescribeInconclusive(_report.Linearizable),
                (bool?)null),
        };
        return new Moment(happens, why, [], isKept, Event: null);
    }
}
