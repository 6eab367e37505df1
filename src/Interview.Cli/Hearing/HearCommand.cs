using System.CommandLine;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Questions;

namespace Interview.Cli.Hearing;

/// <summary><c>hear</c>: measures how well the interviewer detects rubric points in labeled passages.</summary>
internal static class HearCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var model = new ModelOption(defaults);
        var file =
            new Argument<string>("FILE") { Description = "A table with the columns mock, point, said, and makes." };
        var command = options.CreateCommand("hear", "Checks which rubric points the interviewer hears in a file.", Run);
        command.Add(file);
        model.AddTo(command);
        return command;

        int Run(QuestionBank bank, ParseResult arguments)
        {
            var console = arguments.InvocationConfiguration;
            var path = arguments.GetRequiredValue(file);
            try
            {
                var passages = LabeledPassage.ReadTable(bank, path);
                var results = model.ReadSettings(arguments) is { } settings
                    ? new ModelListener(settings, bank, console.Error).Review(passages).GetAwaiter().GetResult()
                    : passages.ConvertAll(passage => new DetectionResult(passage, IsHeard(bank, passage)));
                var report = new DetectionReport(path, results);
                if (options.WantsJson(arguments))
                {
                    report.WriteJson(console.Output);
                }
                else
                {
                    report.WriteText(console.Output);
                }

                return ExitCode.Done;
            }
            catch (FormatException e)
            {
                console.Error.WriteLine(e.Message);
                return ExitCode.Failed;
            }
        }
    }

    private static bool IsHeard(QuestionBank bank, LabeledPassage passage) =>
        RuleFindings.FindEvidence(SingleMessageRound.Create(bank, passage.Mock, passage.Text), passage.Point)
            is not null;
}
