using System.Runtime.CompilerServices;
using Interview.Data;

namespace Interview.Benchmarks.Apps;

/// <summary>The app and the framework's empty template, published once a run into a temporary folder.</summary>
internal sealed class PublishedApps : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-benchmarks-");
    private Task<string>? _interview;
    private Task<string>? _template;
    private Task<string>? _commands;

    /// <summary>The root of the source tree.</summary>
    public static string Root { get; } = FindRoot();

    /// <summary>The content that comes with the app.</summary>
    public static string Content => Path.Combine(Root, "content");

    /// <summary>Returns a unique path in the temporary folder.</summary>
    public string NewPath(string name) => Path.Combine(_folder.FullName, $"{Guid.NewGuid():N}-{name}");

    /// <summary>Returns options for a SQLite database that doesn't exist yet.</summary>
    public DatabaseOptions NewDatabase() =>
        new(DatabaseProvider.Sqlite, $"Data Source={NewPath("interview.db")}");

    /// <summary>Starts the app with an empty database.</summary>
    /// <param name="content">The content folder, or null for the shipped content.</param>
    /// <param name="core">The core to pin the app to, or null for any core.</param>
    /// <param name="database">The database, or null for a new one.</param>
    /// <param name="heapBytes">The limit of the managed heap, or null for none.</param>
    public async Task<AppProcess> Interview(
        CancellationToken cancel,
        string? content = null,
        int? core = null,
        DatabaseOptions? database = null,
        long? heapBytes = null)
    {
        _interview ??= Environment.GetEnvironmentVariable("PUBLISHED_APP") is { Length: > 0 } published
            ? Task.FromResult(Path.Combine(published, "Interview.Web.dll"))
            : Publish(Path.Combine(Root, "src", "Interview.Web"), "Interview.Web", cancel);
        var (provider, connection) = database ?? NewDatabase();
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["Database__Provider"] = provider.ToString(),
            ["ConnectionStrings__Interview"] = connection,
            ["Content__Path"] = content ?? "content", // the copy that was published with the app
        };
        if (heapBytes is not null)
        {
            settings["DOTNET_GCHeapHardLimit"] = $"0x{heapBytes:X}";
        }

        return await AppProcess.Start(await _interview, core, settings, cancel);
    }

    /// <summary>Starts the empty template, which is the baseline for the framework's overhead.</summary>
    public async Task<AppProcess> Template(CancellationToken cancel, int? core = null)
    {
        _template ??= PublishTemplate(cancel);
        return await AppProcess.Start(await _template, core, [], cancel);
    }

    /// <summary>Returns the path of the commands' program.</summary>
    public Task<string> Commands(CancellationToken cancel) =>
        _commands ??= Publish(Path.Combine(Root, "src", "Interview.Cli"), "Interview.Cli", cancel);

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    private async Task<string> PublishTemplate(CancellationToken cancel)
    {
        var source = NewPath("template");
        string[] create = ["new", "blazor", "-int", "Server", "-n", "Empty", "-o", source, "--no-restore"];
        await Tool.Run("dotnet", create, cancel);
        return await Publish(source, "Empty", cancel);
    }

    private async Task<string> Publish(string project, string name, CancellationToken cancel)
    {
        var folder = NewPath(name);
        string[] publish = ["publish", project, "-c", "Release", "-o", folder, "-v", "quiet", "--nologo"];
        await Tool.Run("dotnet", publish, cancel);
        return Path.Combine(folder, $"{name}.dll");
    }

    private static string FindRoot([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "..", "..", ".."));
}
