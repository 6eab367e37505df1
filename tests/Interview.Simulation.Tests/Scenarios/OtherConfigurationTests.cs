using System.Diagnostics;
using Interview.Simulation.Digests;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>The same computation in another process, built with and without optimization.</summary>
[Trait("Category", "OptIn")]
public sealed class OtherConfigurationTests
{
#if DEBUG
    private const string Other = "Release";
#else
    private const string Other = "Debug";
#endif

    [Fact]
    public async Task Another_process_in_the_other_configuration_gives_the_same_bytes()
    {
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("RELEASE") == "1",
            "It compiles the library a second time, so it runs before a release: set RELEASE=1.");
        var project = Path.Combine(Rewriting.Folder, "..", "Interview.Simulation.Digests");
        var output = Directory.CreateTempSubdirectory("digests-");
        try
        {
            // Use a separate obj folder, so that this build without analyzers isn't reused. Disable the build server,
            // which would outlive the build and keep the output pipe open.
            await Run(
                "dotnet", "build", project, "--configuration", Other, "--output", output.FullName, "--no-restore",
                "--nologo", "--verbosity", "quiet", "--disable-build-servers",
                $"-p:IntermediateOutputPath=obj/twin/{Other}/", "-p:Optimize=false", "-p:RunAnalyzers=false",
                "-p:GenerateDocumentationFile=false", "-p:TreatWarningsAsErrors=false");

            var printed = await Run("dotnet", Path.Combine(output.FullName, "Interview.Simulation.Digests.dll"));

            Assert.Equal(RunReport.OfAllScenarios(), printed);
        }
        finally
        {
            output.Delete(recursive: true);
        }
    }

    private static async Task<string> Run(string program, params string[] arguments)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        var printed = await process.StandardOutput.ReadToEndAsync(cancel);
        await process.WaitForExitAsync(cancel);
        Assert.True(process.ExitCode == 0, $"{program} {string.Join(' ', arguments)}\n{printed}");
        return printed;
    }
}
