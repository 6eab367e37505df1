using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Interview.Tests;

/// <summary>The entry point of every test project. It replaces xUnit's, which can't have a default filter.</summary>
internal static class TestProgram
{
    /// <summary>What <c>dotnet test</c> runs unless it's given a filter. tests/run has the complement.</summary>
    private const string DefaultFilter =
        "Category!=Slow&Category!=External&Category!=OptIn&FullyQualifiedName!~OnPostgreSql.";

    /// <summary>The platform's exit code if no test ran, as in a project that has only external tests.</summary>
    private const string NoTestsExitCode = "8";

    private static Task<int> Main(string[] args)
    {
        // The apps that tests start are short-lived too, so profiling their code would only slow them down.
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");

        // tests/run starts a project directly, with xUnit's own options.
        if (!args.Contains("--server", StringComparer.Ordinal))
        {
            return ConsoleRunner.Run(args);
        }

        if (args.Contains("dotnettestcli", StringComparer.Ordinal))
        {
            // Results travel through a pipe. The console has only what the apps and FsCheck print when all is well.
            Console.SetOut(TextWriter.Null);
            args = AddDefault(args, "--filter", DefaultFilter, "--ignore-exit-code", NoTestsExitCode);
            args = AddDefault(args, "--results-directory", Path.Combine(AppContext.BaseDirectory, "TestResults"));
        }

        return TestPlatformTestFramework.RunAsync(args, TestExtensions.AddSelfRegisteredExtensions);
    }

    private static string[] AddDefault(string[] args, string option, params string[] rest) =>
        args.Any(arg => arg.StartsWith(option, StringComparison.Ordinal)) ? args : [.. args, option, .. rest];
}
