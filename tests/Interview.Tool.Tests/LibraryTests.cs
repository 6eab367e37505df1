using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Interview.Tool.Tests;

/// <summary>
/// Runs the examples in the library's docs against its package. A code block with a file name above it is that file,
/// other C# blocks are top-level statements, and the <c>text</c> blocks hold the output.
/// </summary>
[Trait("Category", "CI")]
public sealed partial class LibraryTests(EmptyMachine machine)
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net11.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <Nullable>enable</Nullable>
            <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Interview.Simulation" Version="*" />
          </ItemGroup>
        </Project>
        """;

    private const RegexOptions Lines = RegexOptions.Multiline | RegexOptions.Singleline;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("src/Interview.Simulation/docs/tutorial.md", "src/Interview.Simulation/docs/protocols.md")]
    [InlineData("src/Interview.Simulation/README.md")]
    public async Task A_program_with_the_files_of_a_page_prints_what_the_page_says(params string[] pages)
    {
        var text = string.Concat(
            await Task.WhenAll(pages.Select(page => File.ReadAllTextAsync(GetPath(page), Cancel))));
        var folder = Directory.CreateDirectory(
            Path.Combine(machine.WorkFolder, Path.GetFileNameWithoutExtension(pages[0]))).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "Examples.csproj"), Project, Cancel);
        foreach (Match file in Files().Matches(text))
        {
            await File.WriteAllTextAsync(
                Path.Combine(folder, file.Groups["name"].Value), file.Groups["text"].Value, Cancel);
        }

        var program = Path.Combine(folder, "Program.cs");
        var lastStatements = File.Exists(program) ? await File.ReadAllTextAsync(program, Cancel) : "";
        var lines = Statements().Matches(text).SelectMany(block => block.Groups["text"].Value.Split('\n'));
        var usingsFirst = lines.OrderBy(line => !line.StartsWith("using ", StringComparison.Ordinal));
        await File.WriteAllLinesAsync(program, usingsFirst.Append(lastStatements), Cancel);

        var printed = await machine.Dotnet(folder, "run");

        Assert.Equal(string.Concat(Printed().Matches(text).Select(block => block.Groups["text"].Value)), printed);
    }

    /// <summary>NuGet reuses a cached version even if the package has changed.</summary>
    [Fact]
    public void A_package_has_the_time_of_its_build_in_its_version()
    {
        var package = Assert.Single(Directory.GetFiles(machine.Packages, "Interview.Simulation.*.nupkg"));

        var version = Version.Parse(Path.GetFileNameWithoutExtension(package)["Interview.Simulation.".Length..]);

        Assert.InRange(
            new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddSeconds(version.Revision),
            File.GetLastWriteTimeUtc(package).AddHours(-1),
            File.GetLastWriteTimeUtc(package).AddMinutes(1));
    }

    private static string GetPath(string page, [CallerFilePath] string thisFile = "") =>
        Path.GetFullPath($"../../../{page}", thisFile);

    [GeneratedRegex(@"^`(?<name>[^`\n]+)`\n\n```\w+\n(?<text>.*?)^```$", Lines, Timeout.Infinite)]
    private static partial Regex Files();

    [GeneratedRegex(@"(?<!\.cs`\n\n)^```csharp\n(?<text>.*?)^```$", Lines, Timeout.Infinite)]
    private static partial Regex Statements();

    [GeneratedRegex(@"^```text\n(?<text>.*?)^```$", Lines, Timeout.Infinite)]
    private static partial Regex Printed();
}
