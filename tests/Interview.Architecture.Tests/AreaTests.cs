using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>The areas of Web depend in one direction.</summary>
/// <remarks>Namespaces follow folders, so code can use another area only by naming its namespace.</remarks>
public class AreaTests
{
    private const string Web = "src/Interview.Web";

    /// <summary>Each may use only those before it.</summary>
    private static readonly string[] Areas =
        ["Shared", "Accounts", "Simulations", "Library", "Interviews", "Study", "Hiring", "Site"];

    private static readonly string[] AllFiles = [.. Repository.Files(Web, "*.cs"), .. Repository.Files(Web, "*.razor")];

    [Fact]
    public void An_area_uses_only_the_areas_below_it() => Repository.AssertNone(
        from higher in Areas.Index()
        let reference = ReferenceTo(higher.Item)
        from file in Areas[..higher.Index].SelectMany(SourceFiles)
        where reference.IsMatch(File.ReadAllText(file))
        select $"{Repository.Relative(file)} uses {higher.Item}");

    [Fact]
    public void Only_the_shared_area_is_imported_everywhere() => Assert.DoesNotMatch(
        @"Interview\.Web\.(?!Shared)", File.ReadAllText(Path.Combine(Repository.Root, Web, "_Imports.razor")));

    [Fact]
    public void All_source_is_in_an_area() => Assert.Equal(
        ["Program.cs", "_Imports.razor"],
        AllFiles.Except(Areas.SelectMany(SourceFiles)).Select(Path.GetFileName));

    [Fact]
    public void Namespaces_follow_folders() => Repository.AssertNone(
        from file in Areas.SelectMany(SourceFiles)
        where Path.GetExtension(file) == ".cs"
        let expected = string.Join('.', ListFolders(file))
        where !File.ReadLines(file).Contains($"namespace {expected};")
        select $"{Repository.Relative(file)} isn't in {expected}");

    private static IEnumerable<string> SourceFiles(string area) =>
        AllFiles.Where(file => ListFolders(file).ElementAtOrDefault(1) == area);

    /// <summary>The project and the folders below it. A Compatibility folder mirrors its project.</summary>
    private static IEnumerable<string> ListFolders(string file) =>
        Repository.Relative(file).Split('/')[1..^1].Where(folder => folder != "Compatibility");

    /// <summary>Matches the area's namespace, and partly qualified names such as <c>Study.Plans</c>.</summary>
    private static Regex ReferenceTo(string area)
    {
        var members = Directory.EnumerateFileSystemEntries(Path.Combine(Repository.Root, Web, area))
            .Select(path => Path.GetFileName(path).Split('.')[0]);
        return new Regex(
            $@"\bWeb\.{area}\b|(?<![\w.]){area}\.({string.Join('|', members)})\b",
            RegexOptions.ExplicitCapture,
            Regex.InfiniteMatchTimeout);
    }
}
