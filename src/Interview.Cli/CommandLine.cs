using System.CommandLine;
using Interview.Cli.Asking;
using Interview.Cli.Hearing;
using Interview.Cli.Judging;

namespace Interview.Cli;

/// <summary>Defines the command line: all commands, arguments, and options.</summary>
public static class CommandLine
{
    public static RootCommand Create() => Create("Manages the question bank.", new Defaults());

    /// <summary>Creates the root command with a host program's description and defaults.</summary>
    public static RootCommand Create(string description, Defaults defaults) =>
    [
        with(description),
        LintCommand.Create(defaults),
        CheckCommand.Create(defaults),
        CoverageCommand.Create(defaults),
        ExportCommand.Create(defaults),
        ImportCommand.Create(),
        new DatabaseCommands(defaults).CreateBackup(),
        new DatabaseCommands(defaults).CreateRestore(),
        new DatabaseCommands(defaults).CreateMove(),
        HistoryCommand.Create(),
        JudgeCommand.Create(defaults),
        MutateCommand.Create(defaults),
        AskCommand.Create(defaults),
        HearCommand.Create(defaults),
    ];
}
