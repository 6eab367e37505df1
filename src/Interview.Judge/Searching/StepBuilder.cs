using System.Collections.Immutable;

namespace Interview.Judge.Searching;

/// <summary>Turns the lines of a transcript into steps, and folds each finished single-threaded call.</summary>
internal sealed class StepBuilder(List<TranscriptStep> lines, List<int> threads, ThreadRoster roster)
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

    private RunStep Summarize(EntryCall call, int start, ImmutableArray<RunStep> details)
    {
        var returnsNothing = call.Outcome == "returns";
        var opening = $"{roster[lines[start].Thread]} calls {call.Text}";
        return details[^1] with
        {
            Did = returnsNothing ? $"Calls {call.Text}" : $"{call.Text} {call.Outcome}",
            Told = returnsNothing ? $"{opening}." : $"{opening}, which {call.Outcome}.",
            Matters = true,
            Fields = Compare(lines[start + details.Length - 1].Fields, lines[Math.Max(0, start - 1)].Fields),
            Locals = [],
            Details = details,
        };
    }

    private RunStep CreateStep(int index)
    {
        var line = lines[index];
        var previous = lines.Take(index).LastOrDefault(other => other.Thread == line.Thread && other.Call == line.Call);
        _started.UnionWith([line.Thread, .. line.Standings.Keys]);
        return line.ToStep(threads.IndexOf(line.Thread), roster[line.Thread]) with
        {
            Matters = line.Matters || index >= _lastCodeLine || CutsIn(index),
            Fields = Compare(line.Fields, lines[Math.Max(0, index - 1)].Fields),
            Locals = Compare(line.Locals, previous?.Locals ?? []),
            Standings = [.. threads.Select(thread => GetStatus(thread, index))],
        };
    }

    private ThreadStanding GetStatus(int thread, int index)
    {
        // Show a thread on the narrated line, unless its step ended there and it's now waiting.
        var line = lines[index];

        // The lines of one step share one Standings object.
        var stepContinues = lines.ElementAtOrDefault(index + 1)?.Standings == line.Standings && !line.IsWait;
        var status = line.Standings.GetValueOrDefault(thread);
        var stoppedHere = !stepContinues && status?.Place == line.Place;
        if (thread == line.Thread && !stoppedHere && !line.IsLast)
        {
            return new(ThreadStatus.Ready, line.Place, "");
        }

        return status ?? new(_started.Contains(thread) ? ThreadStatus.Ended : ThreadStatus.NotStarted, null, "");
    }

    /// <summary>Whether a thread takes a lock while one that has been woken up needs one, too.</summary>
    private bool CutsIn(int index)
    {
        var line = lines[index];
        var takesLock = line.Actions.Exists(action => action.Phrase.StartsWith("takes `", StringComparison.Ordinal));
        if (index == 0 || !takesLock)
        {
            return false;
        }

        return lines[index - 1].Standings.Any(other =>
            other.Key != line.Thread && other.Value.Status == ThreadStatus.Ready && WakesUpNext(other.Key, index));
    }

    private bool WakesUpNext(int thread, int index) =>
        lines.Skip(index).FirstOrDefault(line => line.Thread == thread) is { Actions: [(_, "wakes up"), ..] };
}
