using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Situations;

/// <summary>Runs every combination of a topic's situations, and checks that guessing doesn't pay.</summary>
internal sealed class SituationChecks(FaultList faults)
{
    /// <summary>A random guess may hold one time in this many.</summary>
    private const int GuessOdds = 3;

    public static ImmutableArray<Fault> Verify(ReadSituations read)
    {
        var faults = new FaultList(read.Path);
        var checks = new SituationChecks(faults);
        var holding = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        foreach (var (script, line) in (read.Situations?.Scripts ?? []).Zip(read.Lines))
        {
            if (script.First.Scenario is null)
            {
                continue;
            }

            // A harder situation is compared with its own take, and a take with the other take.
            var own = holding.Keys.FirstOrDefault(id => TakeScript.GetHarderId(id) == script.Id);
            var earlier = own is null ? holding.Values.SelectMany(other => other) : holding[own];
            var name = own is null ? $"The take \"{script.Id}\"" : $"The harder situation of \"{own}\"";
            var answers = checks.ListAnswers(script.First, name, line);
            if (answers.Intersect(earlier, StringComparer.Ordinal).FirstOrDefault() is { } repeated)
            {
                faults.Add(
                    line,
                    $"\"{repeated}\" holds in \"{own ?? script.Id}\", "
                        + "and also in its harder situation or the other take.",
                    "Change a requirement, so that remembering an answer doesn't help.");
            }

            holding[script.Id] = answers;
        }

        return faults.ToImmutableArray();
    }

    private static IEnumerable<string> FindProblems(DecisionPrompt prompt, List<Decision> decisions)
    {
        var holding = decisions.Count(decision => decision.Holds);
        if (holding == 0)
        {
            yield return "has no combination that holds";
        }

        if (GuessOdds * holding > decisions.Count)
        {
            yield return $"is too easy to guess: {holding} of {decisions.Count} combinations hold";
        }

        if (decisions[0].Holds || decisions[^1].Holds)
        {
            yield return "holds with every control at its first option, or at its last";
        }

        var failed = decisions.Where(decision => !decision.Holds).Select(decision => decision.Run!.Requirement);
        foreach (var index in Enumerable.Range(0, prompt.Requirements.Length).Except(failed))
        {
            yield return $"has a requirement that's never the first to fail: \"{prompt.Requirements[index].Need}\"";
        }
    }

    /// <summary>Checks one prompt, and describes the decisions that hold.</summary>
    private List<string> ListAnswers(DecisionPrompt prompt, string name, int line)
    {
        try
        {
            var decisions = prompt.ListCombinations().Select(options => DecisionJudge.Judge(prompt, options)).ToList();
            foreach (var problem in FindProblems(prompt, decisions))
            {
                faults.Add(line, $"{name} {problem}.", "Change its options or its requirements.");
            }

            var holding = decisions.Where(decision => decision.Holds);
            return [.. holding.Select(decision => string.Join(", ", prompt.Describe(decision.Options)))];
        }
        catch (FormatException error)
        {
            faults.Add(line, $"{name} can't be run. {error.Message}", "Correct the settings or the formula.");
            return [];
        }
    }
}
