using System.Collections.Immutable;

namespace Interview.Judge.Searching;

/// <summary>Turns the lines of a transcript into steps, and folds each finished single-threaded call.</summary>
internal sealed class StepBuilder(List<TranscriptStep> lines, List<int> threads, ThreadRoster cast)
{
    private readonly int _lastCodeLine = lines.FindLastIndex(line => line.Place.Source == Source.Code);
    private readonly HashSet<int> _started = [];

    public ImmutableArray<RunStep> Build()
    {
        // The last call stays open, because the failure is most likely there.
        var lastCall = lines.ElementAtOrDefault(_lastCodeLine)?.Call;
        var steps = ImmutableArray.CreateBuilder<RunStep>();
        var start = 0;
        while (start < lines.Count)
        {
            var call = lines[start].Call;
            var count = lines.Skip(start).TakeWhile(line => line.Call == call).Count();
            ImmutableArray<RunStep> details = [.. Enumerable.Range(start, count).Select(CreateStep)];
            if (call is { CanFold: true, Outcome: not null } && call != lastCall)
            {
                steps.Add(Summarize(call, start, details));
            }
            else
            {
                steps.AddRange(details);
            }

            start += count;
        }

        return steps.ToImmutable();
    }

    private static ImmutableArray<Field> Compare(
        List<(string Name, string Value)> fields, List<(string Name, string Value)> before) =>
        [.. fields.Select(field => new Field(field.Name, field.Value, !before.Contains(field)))];

    private RunStep Summarize(EntryCall call, int start, ImmutableArray<RunStep> details) => details[^1] with
    {
        Did = call.Outcome == "returns" ? $"Calls {call.Text}" : $"{call.Text} {call.Outcome}",
        Told = $"{cast[lines[start].Thread]} calls {call.Text}"
            + (call.Outcome == "returns" ? "." : $", which {call.Outcome}."),
        Matters = true,
        Fields = Compare(lines[start + details.Length - 1].Fields, lines[Math.Max(0, start - 1)].Fields),
        Locals = [],
        Details = details,
    };

    private RunStep CreateStep(int index)
    {
        var line = lines[index];
        var previous = lines.Take(index).LastOrDefault(other => other.Thread == line.Thread && other.Call == line.Call);
        _started.UnionWith([line.Thread, .. line.Standings.Keys]);
        return line.ToStep(threads.IndexOf(line.Thread), cast[line.Thread]) with
        {
            Matters = line.Matters || index >= _lastCodeLine || CutsIn(index),
            Fields = Compare(line.Fields, lines[Math.Max(0, index - 1)].Fields),
            Locals = Compare(line.Locals, previous?.Locals ?? []),
            Standings = [.. threads.Select(thread => GetStanding(thread, index))],
        };
    }

    private ThreadStanding GetStanding(int thread, int index)
    {
        // Show a thread on the narrated line, unless its step ended there and it's now waiting.
        var line = lines[index];
        var isInside = lines.ElementAtOrDefault(index + 1)?.Standings == line.Standings && !line.IsWait;
        return line.Standings.GetValueOrDefault(thread) switch
        {
            var own when thread == line.Thread && (isInside || own?.Place != line.Place) && !line.IsLast =>
                new(ThreadStatus.Ready, line.Place, ""),
            null => new(_started.Contains(thread) ? ThreadStatus.Ended : ThreadStatus.NotStarted, null, ""),
            var other => other,
        };
    }

    /// <summary>Whether a thread takes a lock while one that has been woken up needs one, too.</summary>
    private bool CutsIn(int index) =>
        index > 0
        && lines[index].Actions.Exists(action => action.Phrase.StartsWith("takes `", StringComparison.Ordinal))
        && lines[index - 1].Standings.Any(other => other.Key != lines[index].Thread
            && lines.Skip(index).FirstOrDefault(line => line.Thread == other.Key) is { Actions: [(_, "wakes up"), ..] }
            && other.Value.Status == ThreadStatus.Ready);
}
