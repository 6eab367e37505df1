using System.Diagnostics;
using Interview.Web.Tests.Site.Startup;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The app in a separate process, with its own port and database file.</summary>
public class AppProcess : IAsyncLifetime
{
    private DirectoryInfo? _folder;
    private ServerProcess? _process;

    /// <summary>The app's URL, which is stable across restarts.</summary>
    public Uri Address { get; } = ServerProcess.FreeAddress();

    internal Database Database => new(Path.Combine(Folder.FullName, "interview.db"));

    /// <summary>What the running app has logged.</summary>
    internal string Log => _process?.GetOutput() ?? "";

    /// <summary>The emails that the app sent.</summary>
    internal MailFolder Mails => new(Path.Combine(Folder.FullName, "mails"));

    /// <summary>The program to start: the published one where there is one, since it's quicker.</summary>
    protected virtual string Program =>
        PublishedApp.Ready is { } folder ? Path.Combine(folder, "Interview.Web") : Repository.BuiltApp;

    /// <summary>Additional settings, as command-line arguments.</summary>
    protected virtual IEnumerable<string> Settings => [];

    /// <summary>The content folder, or null for the repository's content.</summary>
    protected virtual string? Content => null;

    /// <summary>The initial SQLite file, or null for none.</summary>
    protected virtual byte[]? FirstDatabase => Web.Tests.Hosting.App.NewDatabase;

    /// <summary>Whether the app warms up, which takes twice the CPU time of the rest of a start.</summary>
    protected virtual bool WarmsUp => false;

    /// <summary>Whether the app offers one visitor's history to the next. If not, it runs as under systemd.</summary>
    protected virtual bool IsPersonal => false;

    private DirectoryInfo Folder => _folder ??= Directory.CreateTempSubdirectory("interview-e2e-");

    /// <summary>Starts the app unless it's running, and waits until it answers.</summary>
    public async Task Start() => _process ??= await ServerProcess.Start(StartInfo(), Address);

    /// <summary>Kills the app with SIGKILL, so that it can't shut down cleanly.</summary>
    public Task Kill() => End(process => process.Kill());

    /// <summary>Stops the app with SIGTERM and waits for it to exit.</summary>
    public Task Stop() => End(process => process.Stop());

    /// <inheritdoc/>
    public virtual async ValueTask InitializeAsync()
    {
        if (FirstDatabase is { } first)
        {
            await File.WriteAllBytesAsync(Database.File, first);
        }

        await Start();
    }

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        await Kill();
        _folder?.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    protected virtual ProcessStartInfo StartInfo() => new(
        Program,
        [
            "--urls", Address.GetLeftPart(UriPartial.Authority),
            "--ConnectionStrings:Interview", $"Data Source={Database.File}",
            "--Site:ReservedQuestionTeams", "all",
            "--Mail:Folder", Mails.Path,
            "--Content:LoadOnDemand", WarmsUp ? "false" : "true",
            .. Settings,
        ])
    {
        Environment =
        {
            ["ASPNETCORE_ENVIRONMENT"] = "Development",
            ["Content__Path"] = Content,
            ["STATE_DIRECTORY"] = IsPersonal ? null : Folder.FullName,
        },
        WorkingDirectory = Folder.FullName,
    };

    private async Task End(Func<ServerProcess, Task> end)
    {
        if (_process is { } process)
        {
            _process = null;
            await end(process);
        }
    }
}
