using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Stories;

/// <summary>Validates a situation's event references against its run.</summary>
/// <param name="read">The situation.</param>
/// <param name="names">The names in its run.</param>
/// <param name="faults">Collects the errors.</param>
internal sealed class PointerChecks(ReadSituation read, EventNames names, FaultList faults)
{
    private readonly ImmutableArray<int?> _events = [.. read.Pointers.Select(pointer => pointer.Resolve(names))];

    /// <summary>Reports unknown, ambiguous, and out-of-order event references.</summary>
    public void Run()
    {
        foreach (var (index, pointer) in read.Pointers.Index())
        {
            var error = _events[index] is null ? DescribeUnresolved(index) : CheckOrder(index);
            if (error is not null)
            {
                var (problem, advice) = error.Value;
                faults.Add(pointer.Line, $"{read.Situation.Name}: {problem}", advice);
            }
        }
    }

    private (string Problem, string Advice) DescribeUnresolved(int index)
    {
        var pointer = read.Pointers[index];
        var matches = pointer.FindIn(names);
        if (matches.Length > 1)
        {
            return ($"{matches.Length} events are named `@{pointer.Text}`.", SuggestNames(matches));
        }

        // Only the events between those of its neighbors can be meant.
        var first = _events.Take(index).Max() ?? 0;
        var last = Math.Max(first, _events.Skip(index + 1).Min() ?? names.Count - 1);
        var advice = SuggestNames(Enumerable.Range(first, last - first + 1));
        if (pointer.Number is { } number)
        {
            return ($"the run has no event {number}, the last one is {names.Count - 1}.", advice);
        }

        return ($"no event is named `@{pointer.Text}`.", advice);
    }

    private (string Problem, string Advice)? CheckOrder(int index)
    {
        if (index == 0 || _events[index - 1] is not { } earlier || earlier == _events[index])
        {
            return null;
        }

        var before = read.Pointers[index - 1];
        var pointer = read.Pointers[index];
        if (before.Moment == pointer.Moment)
        {
            return (
                $"`@{before.Text}` and `@{pointer.Text}` are different events.",
                "Keep one of them in this moment.");
        }

        if (earlier > _events[index])
        {
            return (
                $"`@{pointer.Text}` happens before `@{before.Text}`.",
                "Let each moment end where the next begins.");
        }

        return null;
    }

    private string SuggestNames(IEnumerable<int> events)
    {
        var choices = events.Select(names.GetUniqueName).OfType<string>().Select(name => $"`@{name}`").ToArray();
        if (choices.Length == 0)
        {
            return "Name the event in the scenario's code, or point at another one.";
        }

        return $"Write one of {string.Join(", ", choices)}.";
    }
}
