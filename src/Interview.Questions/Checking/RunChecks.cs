using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;

namespace Interview.Questions.Checking;

/// <summary>Checks that a run shows what it claims to: real variants, and the fact that was asked.</summary>
internal static class RunChecks
{
    public static IEnumerable<Fault> FindFaults(Question question) =>
        question.Run is { } run && !KeyProof.IsRefuted(question)
            ? CheckVariants(run).Concat(question is DrillQuestion and not PredictQuestion ? [] : CheckHeadlines(run))
                .Select(fault => new Fault(QuestionIds.GetFilePath(question.Id), run.Line, fault.Problem, fault.Advice))
            : [];

    private static IEnumerable<(string Problem, string Advice)> CheckVariants(QuestionRun run) =>
        from same in run.Options.Where(option => option.Role != OptionRole.Prediction && !option.Cases.IsEmpty)
            .Prepend(run.Original)
            .GroupBy(GetFingerprint, StringComparer.Ordinal)
        from copy in same.Skip(1)
        let first = same.First() == run.Original ? "the original" : $"that of \"{same.First().Label}\""
        select ($"The run of \"{copy.Label}\" equals {first}.", "Make the option's change, or keep only its tab.");

    private static string GetFingerprint(OptionRun option) =>
        string.Concat(option.Cases.Select(setup => setup.GetFingerprint()));

    private static IEnumerable<(string Problem, string Advice)> CheckHeadlines(QuestionRun run)
    {
        var predictions = run.Options.DefaultIfEmpty(run.Original)
            .Where(option => option.Role == OptionRole.Prediction);
        if (run.Goal is null && predictions.SelectMany(option => option.Cases).Any(setup => setup.Headline is null))
        {
            yield return ("The run has no headline.", "Add one that states the fact that the question asks about.");
        }
        else if (run.Answer is { } answer && run.Headline?.Contains(answer, StringComparison.Ordinal) != true)
        {
            yield return ("The headline doesn't show the answer.", $"Put {{ {answer} }} into it.");
        }
    }
}
