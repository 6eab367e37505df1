using System.Collections.Immutable;
using System.CommandLine;
using Interview.Questions;

namespace Interview.Cli;

/// <summary><c>coverage</c>: reports each module's amount of content and its gaps.</summary>
internal static class CoverageCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        const string Purpose = "Counts what the bank covers and lists what it lacks.";
        return options.CreateCommand("coverage", Purpose, (bank, arguments) =>
        {
            var output = arguments.InvocationConfiguration.Output;
            var modules = Coverage.Of(bank);
            if (options.WantsJson(arguments))
            {
                WriteJson(output, modules);
            }
            else
            {
                Write(output, modules);
            }

            return ExitCode.Done;
        });
    }

    private static void WriteJson(TextWriter output, ImmutableArray<ModuleCoverage> modules) =>
        BankOptions.WriteJson(output, modules.Select(module => new
        {
            Module = module.Module.Slug,
            Questions = module.Questions.Length,
            module.Kinds,
            Topics = module.Topics.Select(topic => new
            {
                Topic = topic.Topic.Slug,
                topic.HasGuide,
                Kinds = topic.Questions.CountBy(question => question.Kind).ToDictionary(StringComparer.Ordinal),
                Levels = topic.Questions.CountBy(question => question.Level).ToDictionary(),
            }),
            Unproved = module.Questions.Where(question => !Coverage.IsProved(question)).Select(item => item.Id),
            module.Gaps,
        }));

    private static void Write(TextWriter output, ImmutableArray<ModuleCoverage> modules)
    {
        foreach (var module in modules)
        {
            output.WriteLine(
                $"{module.Module.Slug}: topics {module.Topics.Length}, questions {module.Questions.Length}, "
                + $"proved {module.Questions.Count(Coverage.IsProved)}, kinds {module.Kinds.Length}");
            foreach (var gap in module.Gaps)
            {
                output.WriteLine($"  {gap}");
            }
        }
    }
}
