using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Interview.Tool.Tests;

/// <summary>
/// Runs the samples in the docs. A file name followed by a code block defines a file, and <c>text</c> blocks hold the
/// expected output.
/// </summary>
public sealed partial class LibraryTests(EmptyMachine machine)
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net10.0</TargetFramework>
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
        var text = string.Concat(await Task.WhenAll(pages.Select(page => File.ReadAllTextAsync(PathOf(page), Cancel))));
        var folder = Directory.CreateDirectory(
            Path.Combine(machine.Desk, Path.GetFileNameWithoutExtension(pages[0]))).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "Examples.csproj"), Project, Cancel);
        foreach (Match file in Files().Matches(text))
        {
            await File.WriteAllTextAsync(
                Path.Combine(folder, file.Groups["name"].Value), file.Groups["text"].Value, Cancel);
        }

        var printed = await machine.Dotnet(folder, "run");

        Assert.Equal(string.Concat(Printed().Matches(text).Select(block => block.Groups["text"].Value)), printed);
        Assert.Equal(text.Split("```csharp").Length, text.Split(".cs`\n\n```csharp").Length);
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

    private static string PathOf(string page, [CallerFilePath] string thisFile = "") =>
        Path.GetFullPath($"../../../{page}", thisFile);

    [GeneratedRegex(@"^`(?<name>[^`\n]+)`\n\n```\w+\n(?<text>.*?)^```$", Lines, 1000)]
    private static partial Regex Files();

    [GeneratedRegex(@"^```text\n(?<text>.*?)^```$", Lines, 1000)]
    private static partial Regex Printed();
}
