using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

// One test uninstalls and reinstalls the tool.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: AssemblyFixture(typeof(Interview.Tool.Tests.EmptyMachine))]

namespace Interview.Tool.Tests;

/// <summary>
/// A clean environment with only .NET, an empty home folder, and the tool installed from this repository's packages.
/// </summary>
public sealed class EmptyMachine : IAsyncLifetime
{
    private readonly string _root = Directory.CreateTempSubdirectory("interview-machine-").FullName;

    /// <summary>A working directory with no files from the repository.</summary>
    public string WorkFolder => Folder("desk");

    public string Packages => Folder("packages");

    public string Tools => Folder("tools");

    public async ValueTask InitializeAsync()
    {
        await Pack("Interview.Tool");
        await Pack("Interview.Simulation");
        await File.WriteAllTextAsync(Path.Combine(_root, "nuget.config"), $"""
            <configuration>
              <packageSources>
                <clear />
                <add key="packages" value="{Packages}" />
              </packageSources>
            </configuration>
            """);
        await Install();
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_root, recursive: true);
        return ValueTask.CompletedTask;
    }

    /// <summary>Installs the tool.</summary>
    public async Task Install() =>
        await Dotnet(WorkFolder, "tool", "install", "interview", "--tool-path", Tools, "--add-source", Packages);

    /// <summary>Uninstalls the tool and deletes the files next to it.</summary>
    public async Task Uninstall()
    {
        await Dotnet(WorkFolder, "tool", "uninstall", "interview", "--tool-path", Tools);

        // The SDK keeps its own lock files.
        Assert.All(
            Directory.EnumerateFiles(Tools, "*", SearchOption.AllDirectories),
            file => Assert.Equal(Path.Combine(Tools, ".store", ".locks"), Path.GetDirectoryName(file)));
    }

    /// <summary>Runs the installed tool to completion.</summary>
    public Task<Ended> Interview(string folder, params string[] arguments) =>
        Ended.Run(Start(Path.Combine(Tools, "interview"), folder, arguments));

    /// <summary>Runs the installed tool to completion with an extra environment variable.</summary>
    public Task<Ended> InterviewWith(string variable, string value, params string[] arguments)
    {
        var start = Start(Path.Combine(Tools, "interview"), WorkFolder, arguments);
        start.Environment[variable] = value;
        return Ended.Run(start);
    }

    /// <summary>Starts the installed tool.</summary>
    public Process StartInterview(string folder, params string[] arguments) =>
        Process.Start(Start(Path.Combine(Tools, "interview"), folder, arguments))!;

    /// <summary>Runs a dotnet command, asserts that it succeeds, and returns its output.</summary>
    public async Task<string> Dotnet(string folder, params string[] arguments)
    {
        var ended = await Ended.Run(Start("dotnet", folder, arguments));
        Assert.True(ended.ExitCode == 0, ended.Output + ended.Error);
        return ended.Output;
    }

    /// <summary>Packs a project from the build output that these tests depend on.</summary>
    private async Task Pack(string project, [CallerFilePath] string thisFile = "")
    {
        var configuration =
            typeof(EmptyMachine).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        var folder = Path.GetFullPath($"../../../src/{project}", thisFile);
        var ended = await Ended.Run(new ProcessStartInfo(
            "dotnet",
            ["pack", folder, "--no-build", "-c", configuration, "--output", Packages, "-nodeReuse:false"]));
        Assert.True(ended.ExitCode == 0, ended.Output + ended.Error);
    }

    /// <summary>Returns start settings that are isolated from this process's environment and folders.</summary>
    private ProcessStartInfo Start(string program, string folder, string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        start.Environment["PATH"] = Environment.GetEnvironmentVariable("PATH");
        start.Environment["HOME"] = Folder("home");
        start.Environment["DOTNET_ROOT"] = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());
        start.Environment["DOTNET_NOLOGO"] = "1";
        start.Environment["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1";
        start.Environment["DOTNET_GENERATE_ASPNET_CERTIFICATE"] = "false";

        // No process of the compiler outlives these tests.
        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        start.Environment["UseSharedCompilation"] = "false";
        return start;
    }

    private string Folder(string name) => Directory.CreateDirectory(Path.Combine(_root, name)).FullName;
}
