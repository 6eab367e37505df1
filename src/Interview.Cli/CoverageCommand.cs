using System.Collections.Immutable;
using System.CommandLine;
using Interview.Questions;

namespace Interview.Cli;

/// <summary><c>coverage</c>: reports each subject's amount of content and its gaps.</summary>
internal static class CoverageCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        const string Purpose = "Counts what the bank covers and lists what it lacks.";
        return options.CreateCommand("coverage", Purpose, (bank, arguments) =>
        {
            var output = arguments.InvocationConfiguration.Output;
            var subjects = Coverage.Of(bank);
            if (options.WantsJson(arguments))
            {
                WriteJson(output, subjects);
            }
            else
            {
                Write(output, subjects);
            }

            return ExitCode.Done;
        });
    }

    private static void WriteJson(TextWriter output, ImmutableArray<SubjectCoverage> subjects) =>
        BankOptions.WriteJson(output, subjects.Select(subject => new
        {
            Module = subject.Subject.Slug,
            Questions = subject.Questions.Length,
            subject.Kinds,
            Topics = subject.Topics.Select(topic => new
            {
                Topic = topic.Topic.Slug,
                topic.HasGuide,
                Kinds = topic.Questions.CountBy(question => question.Kind).ToDictionary(StringComparer.Ordinal),
                Levels = topic.Questions.CountBy(question => question.Level).ToDictionary(),
            }),
            Unproved = subject.Questions.Where(question => !Coverage.IsProved(question)).Select(item => item.Id),
            subject.Gaps,
        }));

    private static void Write(TextWriter output, ImmutableArray<SubjectCoverage> subjects)
    {
        foreach (var subject in subjects)
        {
            output.WriteLine(
                $"{subject.Subject.Slug}: topics {subject.Topics.Length}, questions {subject.Questions.Length}, "
                + $"proved {subject.Questions.Count(Coverage.IsProved)}, kinds {subject.Kinds.Length}");
            foreach (var gap in subject.Gaps)
            {
                output.WriteLine($"  {gap}");
            }
        }
    }
}
