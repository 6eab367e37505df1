using System.Text.RegularExpressions;
using Interview.Judge;

namespace Interview.Questions.Kinds.Code;

/// <summary>Verifies that solutions pass, mistakes get their verdicts, and the starter code fails.</summary>
internal static partial class ExerciseProof
{
    private const string CorrectLineAdvice = "Correct that line.";

    /// <summary>Returns an error, with its line in the file, for each unexpected verdict.</summary>
    public static IEnumerable<Fault> FindFaults(CodeQuestion exercise, CancellationToken cancel)
    {
        var model = exercise.Judge(exercise.Solutions[0].Code, cancel);
        if (model is { Verdict: Verdict.Refused, Place: { Source: Judge.Source.Check } place })
        {
            // With a broken check, all other code would get the same verdict.
            var line = exercise.Lines.Check + place.Line;
            return [CreateFault(exercise, line, $"The check can't be run. {Explain(model)}", CorrectLineAdvice)];
        }

        var faults = new List<Fault>();
        foreach (var (index, solution) in exercise.Solutions.Index())
        {
            var judgment = index == 0 ? model : exercise.Judge(solution.Code, cancel);
            faults.AddRange(CheckSolution(exercise, solution, judgment));
        }

        // Only a fault needs the judge's whole explanation.
        foreach (var mistake in exercise.Mistakes.Where(mistake => FindVerdict(mistake.Code) != mistake.Verdict))
        {
            faults.AddRange(CheckMistake(exercise, mistake, exercise.Judge(mistake.Code, cancel)));
        }

        if (FindVerdict(exercise.Start) is Verdict.Holds or Verdict.Refused)
        {
            faults.AddRange(CheckStarter(exercise, exercise.Judge(exercise.Start, cancel)));
        }

        return faults;

        Verdict FindVerdict(string code) => CodeJudge.FindVerdict(code, exercise.Exercise, cancel);
    }

    private static IEnumerable<Fault> CheckSolution(CodeQuestion exercise, CodeSolution solution, Judgment judgment)
    {
        if (judgment.Verdict == Verdict.Holds)
        {
            return [];
        }

        var problem = $"The solution has to hold, but its verdict is {judgment.Verdict.Word()}. {Explain(judgment)}";
        var advice = judgment.Verdict == Verdict.Unknown
            ? "Give the check fewer threads or rounds."
            : "Correct the solution or the check.";
        return [CreateFault(exercise, GetLine(judgment, solution.Line), problem, advice)];
    }

    private static IEnumerable<Fault> CheckMistake(CodeQuestion exercise, CodeMistake mistake, Judgment judgment)
    {
        if (judgment.Verdict == mistake.Verdict)
        {
            return [];
        }

        var problem = $"The mistake \"{mistake.Title}\" has to be {mistake.Verdict.Word()}, "
            + $"but its verdict is {judgment.Verdict.Word()}. {Explain(judgment)}";
        var advice = judgment.Verdict == Verdict.Holds
            ? "Make the check catch it, or remove it."
            : "Correct its verdict or its code.";
        return [CreateFault(exercise, GetLine(judgment, mistake.Line), problem, advice)];
    }

    private static IEnumerable<Fault> CheckStarter(CodeQuestion exercise, Judgment judgment)
    {
        if (judgment.Verdict == Verdict.Holds)
        {
            yield return CreateFault(
                exercise, exercise.Lines.Start, "The starter code already passes.", "Remove some code, or check more.");
        }
        else if (judgment.Verdict == Verdict.Refused)
        {
            var line = GetLine(judgment, exercise.Lines.Start);
            yield return CreateFault(
                exercise, line, $"The starter code can't be run. {Explain(judgment)}", CorrectLineAdvice);
        }
    }

    /// <summary>Rewords the judge's message, whose line numbers refer to the code rather than the file.</summary>
    private static string Explain(Judgment judgment)
    {
        var startsWithLineNumber = judgment is { Verdict: Verdict.Refused, Place: not null };
        var explanation = startsWithLineNumber
            ? judgment.Message.Split(": ", 2)[^1]
            : OwnLineRegex().Replace(judgment.Message, "$0 of that code");
        var needsPeriod = explanation.Length > 0 && explanation[^1] is not ('.' or '?' or '!');
        return needsPeriod ? $"{explanation}." : explanation;
    }

    [GeneratedRegex(@"\b[Ll]ine \d+\b(?! of the check)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex OwnLineRegex();

    private static int GetLine(Judgment judgment, int fenceLine) =>
        judgment.Place is { Source: Judge.Source.Code } place ? fenceLine + place.Line : fenceLine;

    private static Fault CreateFault(CodeQuestion exercise, int line, string problem, string advice) =>
        new(QuestionIds.GetFilePath(exercise.Id), line, problem.TrimEnd(), advice);
}
