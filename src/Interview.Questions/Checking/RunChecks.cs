using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;

namespace Interview.Questions.Checking;

/// <summary>Checks that a run shows what it claims to: real variants, and the fact that was asked.</summary>
internal static class RunChecks
{
    public static IEnumerable<Fault> FindFaults(Question question)
    {
        var run = question.Run;
        if (run is null || KeyProof.IsRefuted(question))
        {
            return [];
        }

        var problems = CheckVariants(run);
        var needsHeadlines = question is PredictQuestion or not DrillQuestion;
        if (needsHeadlines)
        {
            problems = problems.Concat(CheckHeadlines(question, run));
        }

        var file = QuestionIds.GetFilePath(question.Id);
        return problems.Select(fault => new Fault(file, run.Line, fault.Problem, fault.Advice));
    }

    private static IEnumerable<(string Problem, string Advice)> CheckVariants(QuestionRun run)
    {
        var namesByFingerprint = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (index, option) in run.Options.Index())
        {
            if (option.Role == OptionRole.Prediction || option.Cases.IsEmpty)
            {
                continue;
            }

            if (namesByFingerprint.Count == 0 && !IsReachedByOriginal(run, option))
            {
                namesByFingerprint.Add(GetFingerprint(run.Original), "the original");
            }

            var fingerprint = GetFingerprint(option);
            if (!namesByFingerprint.TryAdd(fingerprint, $"that of {option.Describe(index)}"))
            {
                var problem = $"The run of {option.Describe(index)} equals {namesByFingerprint[fingerprint]}.";
                yield return (problem, "Make the option's change, or remove its run.");
            }
        }
    }

    /// <summary>
    /// Whether the original run already meets the option's goal. If so, nothing needs fixing, and the question asks
    /// which option keeps it that way.
    /// </summary>
    private static bool IsReachedByOriginal(QuestionRun run, OptionRun option) =>
        option.Always is { } goal && new OptionRun(run.Original.Cases) { Always = goal }.Verdict.IsConfirmed;

    private static string GetFingerprint(OptionRun option) =>
        string.Concat(option.Cases.Select(setup => setup.GetFingerprint()));

    private static IEnumerable<(string Problem, string Advice)> CheckHeadlines(Question question, QuestionRun run)
    {
        var predictions = run.Options.DefaultIfEmpty(run.Original)
            .Where(option => option.Role == OptionRole.Prediction);
        if (run.Goal is null && predictions.SelectMany(option => option.Cases).Any(setup => setup.Headline is null))
        {
            yield return ("The run has no headline.", "Add one that states the fact that the question asks about.");
        }
        else if (HeadlineValues.FindMissing(question, run) is { } missing)
        {
            yield return ("The headline doesn't show the answer.", $"Put {missing} into it.");
        }
    }
}
