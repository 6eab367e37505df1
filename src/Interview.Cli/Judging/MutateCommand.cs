using System.CommandLine;
using Interview.Judge;
using Interview.Questions.Kinds.Code;

namespace Interview.Cli.Judging;

/// <summary><c>mutate</c>: lists the changes to a model solution that the exercise's check doesn't catch.</summary>
internal static class MutateCommand
{
    private const int NoFindings = 0;
    private const int HasFindings = 1;
    private const int InvalidInput = 2;

    public static Command Create(Defaults defaults)
    {
        var exercises = new Argument<string[]>("EXERCISE")
        {
            Description = "One or more names such as blocking-queue, IDs, or Markdown files.",
            Arity = ArgumentArity.OneOrMore,
        };
        var content = ExerciseLookup.CreateContentOption();
        var command = new Command("mutate", "Tests an exercise's check against mutants of its model solution.")
        {
            exercises, content,
        };
        command.SetAction(arguments =>
        {
            var console = arguments.InvocationConfiguration;
            var lookup = ExerciseLookup.Create(arguments.GetValue(content), defaults);
            try
            {
                return arguments.GetRequiredValue(exercises).Max(name => Run(lookup.Find(name), console.Output));
            }
            catch (FormatException exception)
            {
                console.Error.WriteLine(exception.Message);
                return InvalidInput;
            }
        });
        return command;
    }

    private static int Run(CodeQuestion exercise, TextWriter output)
    {
        if (exercise.Judge(exercise.Solutions[0].Code) is { Verdict: not Verdict.Holds } judgment)
        {
            throw new FormatException($"{exercise.Name}: The model solution has to hold first. {judgment.Message}");
        }

        var report = MutationReport.Create(exercise);
        output.WriteLine(
            $"{exercise.Name}: {report.Killed} killed, {report.Survivors.Count} survived, "
            + $"{report.Equivalent} equivalent, {report.Undecided} without a verdict");
        WriteList(
            output,
            "Add a case that fails each of these, or list it under \"## Equivalent mutants\", followed by the reason:",
            report.Survivors);
        WriteList(output, "These entries lack a reason, or match no surviving mutant:", report.StaleEntries);
        return report.Survivors.Count + report.StaleEntries.Count == 0 ? NoFindings : HasFindings;
    }

    private static void WriteList(TextWriter output, string heading, IReadOnlyList<string> items)
    {
        if (items.Count > 0)
        {
            output.WriteLine(string.Join($"{output.NewLine}- ", items.Prepend(heading)));
        }
    }
}
