using System.CommandLine;
using Interview.Data;
using Interview.Data.Learning;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Cli;

/// <summary><c>rebuild</c>: recomputes the data that's derived from the stored answers.</summary>
internal sealed class RebuildCommand(Defaults defaults)
{
    private readonly DatabaseOption _database = new(defaults);

    public static Command Create(Defaults defaults)
    {
        var rebuild = new RebuildCommand(defaults);
        var command = new BankOptions(defaults).CreateCommand(
            "rebuild",
            "Recalculates question ratings from all answers.",
            (bank, arguments) => rebuild.Run(bank, arguments).GetAwaiter().GetResult());
        rebuild._database.AddTo(command);
        return command;
    }

    private async Task<int> Run(QuestionBank bank, ParseResult arguments)
    {
        try
        {
            await using var services = new ServiceCollection()
                .AddLogging()
                .AddSingleton(TimeProvider.System)
                .AddSingleton(bank)
                .AddInterviewData(_database.Resolve(arguments))
                .BuildServiceProvider();
            await services.PrepareInterviewDatabase();
            var changed = await services.GetRequiredService<QuestionRatings>().Rebuild();
            await arguments.InvocationConfiguration.Output.WriteLineAsync($"Ratings that changed: {changed}.");
            return ExitCode.Done;
        }
        catch (DatabaseUnavailableException reason)
        {
            await arguments.InvocationConfiguration.Error.WriteLineAsync(reason.Message);
            return ExitCode.Failed;
        }
    }
}
