using System.Collections.Immutable;
using System.CommandLine;
using Interview.Mocks.Designs;
using Interview.Mocks.Runs;
using Interview.Playback.Answers;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;

namespace Interview.Cli;

/// <summary><c>lint</c>: lists every error in the question bank, with its file and line.</summary>
internal static class LintCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var strict = new Option<bool>("--strict") { Description = "Treat wording suggestions as errors." };
        const string Purpose = "Lists every error in the bank, including failed checks.";
        var command = options.CreateCommand("lint", Purpose, (bank, arguments) =>
        {
            var output = arguments.InvocationConfiguration.Output;
            var advice = Wording.Advice(options.GetFolders(arguments)[^1]);
            var isStrict = arguments.GetValue(strict);
            var faults = FindFaults(bank);
            if (isStrict)
            {
                faults = faults.AddRange(advice);
            }

            if (options.WantsJson(arguments))
            {
                BankOptions.WriteJson(output, faults);
            }
            else
            {
                Write(output, bank, faults, isStrict ? [] : advice);
            }

            return faults.IsEmpty ? ExitCode.Done : ExitCode.Failed;
        });
        command.Add(strict);
        return command;
    }

    /// <summary>The checks run side by side, because parts of each can use only one core.</summary>
    private static ImmutableArray<Fault> FindFaults(QuestionBank bank)
    {
        Func<QuestionBank, IEnumerable<Fault>>[] checks =
        [
            _ => AnswerProof.Lint(bank),
            DrillChecks.FindFaults,
            DrawingChecks.FindFaults,
            BreakRun.FindFaults,
            SlotChecks.FindFaults,
            _ => bank.QuestionsWithRetired.SelectMany(ScenarioSlots.FindUnknown),
            FigureSlots.FindFaults,
        ];
        return [.. checks.AsParallel().AsOrdered().SelectMany(check => check(bank))];
    }

    private static void Write(
        TextWriter output, QuestionBank bank, IReadOnlyCollection<Fault> faults, IReadOnlyCollection<Fault> advice)
    {
        foreach (var fault in faults)
        {
            output.WriteLine(fault);
        }

        foreach (var suggestion in advice)
        {
            output.WriteLine($"advice: {suggestion}");
        }

        var questions = bank.Questions.Length + bank.ReservedQuestions.Count();
        output.WriteLine($"Questions: {questions}, quizzes: {bank.Quizzes.Length}, errors: {faults.Count}.");
    }
}
