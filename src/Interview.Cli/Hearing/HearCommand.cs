using System.CommandLine;
using Interview.Mocks.Listening;
using Interview.Questions;

namespace Interview.Cli.Hearing;

/// <summary><c>hear</c>: measures how well the passages that partners see match the rubric points.</summary>
internal static class HearCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var file =
            new Argument<string>("FILE") { Description = "A table with the columns mock, point, said, and makes." };
        var command = options.CreateCommand("hear", "Checks which rubric points the app finds a passage for.", Run);
        command.Add(file);
        return command;

        int Run(QuestionBank bank, ParseResult arguments)
        {
            var console = arguments.InvocationConfiguration;
            var path = arguments.GetRequiredValue(file);
            try
            {
                var passages = LabeledPassage.ReadTable(bank, path);
                var results = passages.ConvertAll(passage => new DetectionResult(passage, IsHeard(bank, passage)));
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

    /// <summary>Whether a partner who grades the point would see a part of the text as its closest passage.</summary>
    private static bool IsHeard(QuestionBank bank, LabeledPassage passage)
    {
        var suggestions = new AnswerListener(bank, passage.Text).Suggest(passage.Mock, passage.Point.Stage);
        return suggestions[passage.Point.Number].Passage is not null;
    }
}
