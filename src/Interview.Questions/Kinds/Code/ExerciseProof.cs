using System.Text.RegularExpressions;
using Interview.Judge;

namespace Interview.Questions.Kinds.Code;

/// <summary>Verifies that solutions pass, mistakes get their verdicts, and the starter code fails.</summary>
internal static partial class ExerciseProof
{
    /// <summary>Returns an error, with its line in the file, for each unexpected verdict.</summary>
    public static IEnumerable<Fault> FindFaults(CodeQuestion exercise, CancellationToken cancel)
    {
        var model = exercise.Judge(exercise.Solutions[0].Code, cancel);
        if (model is { Verdict: Verdict.Refused, Place: { Source: Judge.Source.Check } place })
        {
            // With a broken check, all other code would get the same verdict.
            return [CreateFault(
                exercise, exercise.Lines.Check + place.Line, $"The check can't be run. {Explain(model)}", "")];
        }

        return
        [
            .. exercise.Solutions.SelectMany((solution, index) =>
                CheckSolution(exercise, solution, index == 0 ? model : exercise.Judge(solution.Code, cancel))),
            .. exercise.Mistakes.SelectMany(
                mistake => CheckMistake(exercise, mistake, exercise.Judge(mistake.Code, cancel))),
            .. CheckStarter(exercise, exercise.Judge(exercise.Start, cancel)),
        ];
    }

    private static IEnumerable<Fault> CheckSolution(CodeQuestion exercise, CodeSolution solution, Judgment judgment)
    {
        if (judgment.Verdict == Verdict.Holds)
        {
            return [];
        }

        return
        [
            CreateFault(
                exercise,
                GetLine(judgment, solution.Line),
                $"The solution has to hold, but its verdict is {judgment.Verdict.Word()}. {Explain(judgment)}",
                judgment.Verdict == Verdict.Unknown
                    ? "Give the check fewer threads or rounds."
                    : "Correct the solution or the check."),
        ];
    }

    private static IEnumerable<Fault> CheckMistake(CodeQuestion exercise, CodeMistake mistake, Judgment judgment)
    {
        if (judgment.Verdict == mistake.Verdict)
        {
            return [];
        }

        return
        [
            CreateFault(
                exercise,
                GetLine(judgment, mistake.Line),
                $"The mistake \"{mistake.Title}\" has to be {mistake.Verdict.Word()}, "
                + $"but its verdict is {judgment.Verdict.Word()}. {Explain(judgment)}",
                judgment.Verdict == Verdict.Holds
                    ? "Make the check catch it, or remove it."
                    : "Correct its verdict or its code."),
        ];
    }

    private static IEnumerable<Fault> CheckStarter(CodeQuestion exercise, Judgment judgment) => judgment.Verdict switch
    {
        Verdict.Holds =>
        [
            CreateFault(
                exercise, exercise.Lines.Start, "The starter code already passes.", "Remove some code, or check more."),
        ],
        Verdict.Refused =>
        [
            CreateFault(
                exercise,
                GetLine(judgment, exercise.Lines.Start),
                $"The starter code can't be run. {Explain(judgment)}",
                ""),
        ],
        _ => [],
    };

    /// <summary>Rewords the judge's message, whose line numbers refer to the code rather than the file.</summary>
    private static string Explain(Judgment judgment)
    {
        var why = judgment is { Verdict: Verdict.Refused, Place: not null }
            ? judgment.Message.Split(": ", 2)[^1]
            : OwnLineRegex().Replace(judgment.Message, "$0 of that code");
        return why is [.., not ('.' or '?' or '!')] ? $"{why}." : why;
    }

    [GeneratedRegex(@"\b[Ll]ine \d+\b(?! of the check)", RegexOptions.None, 1000)]
    private static partial Regex OwnLineRegex();

    private static int GetLine(Judgment judgment, int fence) =>
        fence + (judgment.Place is { Source: Judge.Source.Code } place ? place.Line : 0);

    private static Fault CreateFault(CodeQuestion exercise, int line, string problem, string advice) => new(
        QuestionIds.GetFilePath(exercise.Id),
        line,
        problem.TrimEnd(),
        advice.Length > 0 ? advice : "Correct that line.");
}
