using System.CommandLine;
using Interview.Judge;
using Interview.Questions.Kinds.Code;

namespace Interview.Cli.Judging;

/// <summary><c>judge</c>: runs Python code under every interleaving and prints the verdict and trace.</summary>
internal sealed class JudgeCommand(Defaults defaults)
{
    private readonly Argument<string?> _exercise = new("EXERCISE")
    {
        Description = "A name such as blocking-queue, an ID, or a Markdown file. Omit it if FILE has a check().",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Argument<string?> _file = new("FILE")
    {
        Description = "Your Python.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    // The parser would reject extra arguments with exit code 1, which here means that the code is incorrect.
    private readonly Argument<string[]> _extraArguments = new("SURPLUS") { Hidden = true };

    private readonly Option<string?> _content = ExerciseLookup.CreateContentOption();

    private readonly Option<bool> _json = new("--json") { Description = "Write JSON." };

    public static Command Create(Defaults defaults)
    {
        var judge = new JudgeCommand(defaults);
        var command = new Command(
            "judge", "Checks Python in every interleaving. Exit code: 0 it holds, 1 it doesn't, 2 refused, 3 unknown.")
        {
            judge._exercise, judge._file, judge._extraArguments, judge._content, judge._json,
        };
        command.SetAction(judge.Run);
        return command;
    }

    private static int GetExitCode(Verdict verdict) => verdict switch
    {
        Verdict.Holds => 0,
        Verdict.Refused => 2,
        Verdict.Unknown => 3,
        _ => 1,
    };

    /// <summary>Whether the first argument is an unknown option, or the name of an exercise without a file.</summary>
    private static bool IsMisused(string first, string? second)
    {
        if (first.StartsWith('-'))
        {
            return true;
        }

        return second is null && !Path.Exists(first) && !Path.HasExtension(first);
    }

    private int Run(ParseResult arguments)
    {
        var console = arguments.InvocationConfiguration;
        var asJson = arguments.GetValue(_json);
        var first = arguments.GetValue(_exercise);
        var second = arguments.GetValue(_file);
        var text = new JudgmentText(console.Output, second ?? first ?? "");
        try
        {
            var (exercise, code) = Read(arguments, first, second);
            var judgment = exercise is null ? CodeJudge.JudgeFile(code) : exercise.Judge(code);
            if (asJson)
            {
                text.WriteJson(judgment);
            }
            else
            {
                text.Write(judgment, exercise?.GetMistake(judgment));
            }

            return GetExitCode(judgment.Verdict);
        }
        catch (FormatException e)
        {
            console.Error.WriteLine(e.Message);
            if (asJson)
            {
                text.WriteJson(new Judgment(Verdict.Refused, e.Message));
            }

            return GetExitCode(Verdict.Refused);
        }
    }

    private (CodeQuestion? Exercise, string Code) Read(ParseResult arguments, string? first, string? second)
    {
        var hasExtraArguments = arguments.GetValue(_extraArguments) is { Length: > 0 };
        if (first is null || hasExtraArguments || IsMisused(first, second))
        {
            throw new FormatException(
                "Name an exercise and your file, as in \"judge blocking-queue mine.py\", or one file with a check(). "
                + "The options are --json and --content.");
        }

        var lookup = ExerciseLookup.Create(arguments.GetValue(_content), defaults);
        return second is null
            ? (null, SavedFile.Read(first))
            : (lookup.Find(first), SavedFile.Read(second));
    }
}
