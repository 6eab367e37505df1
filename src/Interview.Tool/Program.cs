using System.CommandLine;
using Interview.Cli;
using Interview.Tool;

var program = CommandLine.Create(
    "Practice distributed-systems interviews, and work on a question bank.", Home.GetCommandDefaults());
program.Subcommands.Insert(0, SiteCommand.Serve());
foreach (var command in SiteCommand.CreateUserCommands())
{
    program.Subcommands.Add(command);
}

// A setting's value may start with @, and the site handles graceful shutdown itself.
return await program
    .Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = null })
    .InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null });
