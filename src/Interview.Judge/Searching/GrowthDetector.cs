using System.Globalization;

namespace Interview.Judge.Searching;

/// <summary>Finds a counter or a list that keeps growing in a run, and so makes every state a new one.</summary>
internal static class GrowthDetector
{
    /// <summary>Fewer increases happen in ordinary code, such as a count of three readers.</summary>
    private const int MinIncreases = 4;
    private const int FirstSampleLength = 8;

    /// <summary>Returns the name of the first such variable, or null if there's none.</summary>
    /// <param name="length">The number of moves in the run.</param>
    /// <param name="replay">Narrates that many of its first moves.</param>
    public static string? FindName(int length, Func<int, IEnumerable<RunStep>> replay)
    {
        // A loop on one line is narrated as a single step, so this samples the variables at the end of longer and
        // longer prefixes of the run. Fields are sampled without a thread.
        var samples = new List<(int? Thread, Field Variable)>();
        for (var count = FirstSampleLength; count <= length; count += count / 3)
        {
            var steps = replay(count).ToList();
            foreach (var last in steps.GroupBy(step => step.Thread).Select(thread => thread.Last()))
            {
                samples.AddRange(last.Locals.Select(local => ((int?)last.Thread, local)));
            }

            samples.AddRange(steps.TakeLast(1).SelectMany(step => step.Fields).Select(shared => ((int?)null, shared)));
        }

        // A local can grow only because it refers to an object whose field does, so fields come first.
        var growing = samples.GroupBy(sample => (sample.Thread, sample.Variable.Name), sample => sample.Variable.Value)
            .Where(values => KeepsGrowing([.. values]))
            .Select(values => values.Key)
            .ToList();
        var fields = growing.Where(variable => variable.Thread is null);
        var locals = growing.Where(variable => variable.Thread is not null);
        return fields.Concat(locals).Select(variable => variable.Name).FirstOrDefault();
    }

    private static bool KeepsGrowing(List<string> values)
    {
        var changes = values.Zip(values.Skip(1), (before, after) => GetSize(after) - GetSize(before)).ToList();
        if (changes.Exists(change => change < 0) || changes.Count(change => change > 0) < MinIncreases)
        {
            return false;
        }

        // A long list is cut off, so its text stops growing.
        return changes[^1] > 0 || values[^1].Contains('…', StringComparison.Ordinal);
    }

    private static double GetSize(string value) =>
        double.TryParse(value, CultureInfo.InvariantCulture, out var number) ? number : value.Length;
}
