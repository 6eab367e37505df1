using Interview.Data;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting.Warmup;
using Interview.Web.Site.Operating.Users;

namespace Interview.Web.Site.Hosting;

/// <summary>Runs the app until it's stopped, or prints one line explaining why it can't start.</summary>
public static class AppLauncher
{
    /// <summary>Runs the app, or the command that the arguments begin with.</summary>
    /// <param name="arguments">Settings, or a command and settings.</param>
    /// <param name="configure">Adjusts the configuration before the app reads it.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> Run(string[] arguments, Action<ConfigurationManager>? configure = null)
    {
        if (CommandHelp.IsRequested(arguments))
        {
            Console.WriteLine(CommandHelp.GetText());
            return 0;
        }

        IConfiguration? configuration = null;
        try
        {
            var (command, argument, settings) = ParseArguments(arguments);
            var builder = CreateBuilder(settings, configure);
            configuration = builder.Configuration;
            await DevelopmentDatabase.Use(builder.Configuration, DataFolder.Location, Console.Out);
            if (command is null)
            {
                return await Serve(Build(builder));
            }

            return await RunCommand(command, argument, builder);
        }
        catch (Exception failure) when (StartupFailure.Explain(failure) is { } line)
        {
            configuration.PrintError(LogLevel.Critical, line);
            return 1;
        }
    }

    /// <summary>Creates the app's builder and loads its settings.</summary>
    /// <param name="settings">The command-line settings.</param>
    /// <param name="configure">Adjusts the configuration before the app reads it.</param>
    public static WebApplicationBuilder CreateBuilder(string[] settings, Action<ConfigurationManager>? configure)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            // Settings are read once. File watchers are a scarce resource in containers.
            Args = ["--hostBuilder:reloadConfigOnChange=false", .. settings],
            // Resolve settings, content, and images from the app's folder, not the working directory.
            ContentRootPath = AppContext.BaseDirectory,
            // The static asset manifest is named after this assembly, even if another program hosts it.
            ApplicationName = typeof(AppLauncher).Assembly.GetName().Name,
        });
        configure?.Invoke(builder.Configuration);
        return builder;
    }

    private static async Task<int> RunCommand(string name, string? argument, WebApplicationBuilder builder)
    {
        var userCommand = UserCommand.All.FirstOrDefault(command => command.Name == name);
        if (userCommand is not null)
        {
            return await userCommand.Run(builder, argument);
        }

        if (DatabaseCommand.All.TryGetValue(name, out var databaseCommand))
        {
            return await databaseCommand.Run(builder.Configuration, argument);
        }

        throw new SettingException($"There is no command \"{name}\". See --help, and write settings as --KEY VALUE.");
    }

    /// <summary>Splits the arguments into a command, its argument, and the settings that follow.</summary>
    private static (string? Command, string? Argument, string[] Settings) ParseArguments(string[] arguments) =>
        arguments switch
        {
            [var command, var argument, .. var rest] when IsCommand(command) && !argument.StartsWith('-') =>
                (command, argument, rest),
            [var command, .. var rest] when IsCommand(command) => (command, null, rest),
            _ => (null, null, arguments),
        };

    /// <summary>Settings begin with <c>--</c> or <c>/</c>, or have an equals sign.</summary>
    private static bool IsCommand(string argument) =>
        !argument.StartsWith('-') && !argument.StartsWith('/') && !argument.Contains('=', StringComparison.Ordinal);

    private static WebApplication Build(WebApplicationBuilder builder)
    {
        builder.AddInterview();
        return builder.Build();
    }

    private static async Task<int> Serve(WebApplication app)
    {
        foreach (var line in SettingNameChecker.DescribeUnknownKeys(app.Configuration))
        {
            app.Configuration.PrintError(LogLevel.Warning, line);
        }

        var databaseTask = Task.Run(() => app.Services.PrepareInterviewDatabase());
        app.UseInterview(); // reads the content meanwhile

        // Routing would otherwise build the endpoints only once the database is ready.
        foreach (var source in ((IEndpointRouteBuilder)app).DataSources.TakeWhile(_ => !databaseTask.IsCompleted))
        {
            _ = source.Endpoints;
        }

        app.Services.GetServices<IHostedService>().OfType<WarmupService>().SingleOrDefault()?.RunUntil(databaseTask);
        await databaseTask;
        await app.StartListening();
        await app.WaitForShutdownAsync();
        return 0;
    }
}
