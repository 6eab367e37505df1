using System.CommandLine;
using Interview.Exchange;
using Interview.Questions;

namespace Interview.Cli;

/// <summary><c>export</c>: writes questions in another format and reports what it can't represent.</summary>
internal static class ExportCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var format = FormatOption.Create();
        var file = new Option<string>("--out")
        {
            Description = "The file to write.",
            HelpName = "FILE",
            Required = true,
        };
        var topic = new Option<string?>("--topic") { Description = "Only this topic or subject.", HelpName = "SLUG" };
        var quiz = new Option<string?>("--quiz") { Description = "Only questions in this quiz.", HelpName = "SLUG" };
        var command = options.CreateCommand("export", "Writes questions for another program.", (bank, arguments) =>
        {
            var path = arguments.GetRequiredValue(file);
            var questions = SelectQuestions(bank, arguments.GetValue(topic), arguments.GetValue(quiz));
            if (questions.Count == 0)
            {
                arguments.InvocationConfiguration.Error.WriteLine("No questions match these options.");
                return ExitCode.Failed;
            }

            if (FormatOption.Resolve(arguments, format, path) is not { } name)
            {
                return ExitCode.Failed;
            }

            using var content = new MemoryStream();
            var export = Exporting.Write(
                name, questions, content, address => ReadPicture(options.GetFolders(arguments), address));
            File.WriteAllBytes(path, content.ToArray());
            Report(arguments.InvocationConfiguration.Output, export, options.WantsJson(arguments));
            return export.Losses.IsEmpty ? ExitCode.Done : ExitCode.DoneWithLosses;
        });
        command.Add(format);
        command.Add(file);
        command.Add(topic);
        command.Add(quiz);
        return command;
    }

    private static List<Question> SelectQuestions(QuestionBank bank, string? topic, string? quiz)
    {
        IEnumerable<Question> questions = quiz is null ? bank.Questions : bank.FindQuiz(quiz)?.Questions ?? [];
        return [.. questions.Where(question => topic is null || IsInTopicOrSubject(question, topic))];
    }

    private static bool IsInTopicOrSubject(Question question, string slug) =>
        question.Topic == slug || question.Topic.StartsWith($"{slug}/", StringComparison.Ordinal);

    private static byte[]? ReadPicture(string[] folders, string address)
    {
        var path = folders.Select(folder => PictureFile.GetPath(folder, address)).LastOrDefault(File.Exists);
        return path is null ? null : File.ReadAllBytes(path);
    }

    private static void Report(TextWriter output, Export export, bool asJson)
    {
        if (asJson)
        {
            BankOptions.WriteJson(output, export);
            return;
        }

        foreach (var sentence in export.Sentences)
        {
            output.WriteLine(sentence);
        }

        var leftOut = export.Losses.Count(loss => loss.IsLeftOut);
        output.WriteLine($"Questions written: {export.Written}, skipped: {leftOut}.");
    }
}
