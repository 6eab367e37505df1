using System.CommandLine;
using Interview.Cli;
using Interview.Tool;

var program = CommandLine.Create(
    "Practice distributed-systems interviews, and work on a question bank.", Home.CommandDefaults());
program.Subcommands.Insert(0, SiteCommand.Serve());
foreach (var command in SiteCommand.OnUsers())
{
    program.Subcommands.Add(command);
}

// A value of a setting may begin with @, and the site itself ends in good order when it is told to.
return await program
    .Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = null })
    .InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null });
