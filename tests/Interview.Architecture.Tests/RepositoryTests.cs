using System.Xml.Linq;

namespace Interview.Architecture.Tests;

/// <summary>Checks the repository's layout, and the encoding of files that the formatter doesn't read.</summary>
public class RepositoryTests
{
    private static readonly string[] Folders = ["src", "tests", "content", "wwwroot"];

    [Theory]
    [InlineData("*.cs")]
    [InlineData("*.razor")]
    [InlineData("*.css")]
    [InlineData("*.js")]
    [InlineData("*.md")]
    [InlineData("*.yaml")]
    public void A_text_file_is_plain_utf8_with_unix_lines(string pattern)
    {
        var offences =
            from folder in Folders
            from file in Repository.Files(folder, pattern)
            let bytes = File.ReadAllBytes(file)
            where bytes is [0xEF, 0xBB, 0xBF, ..] || bytes.Contains((byte)'\r') || bytes is not [.., (byte)'\n']
            select Repository.Relative(file);

        Repository.AssertNone(offences);
    }

    /// <summary>CI builds that solution, so a project that it doesn't list would never be built.</summary>
    [Fact]
    public void The_complete_solution_has_every_project()
    {
        var folder = Path.Combine(Repository.Root, "tests");
        var listed = XDocument.Load(Path.Combine(folder, "Interview.All.slnx")).Descendants("Project")
            .Select(project => Path.GetFullPath(project.Attribute("Path")!.Value, folder));

        Repository.AssertNone(Folders.SelectMany(name => Repository.Files(name, "*.csproj")).Except(listed));
    }

    [Fact]
    public void The_top_level_holds_what_a_newcomer_expects()
    {
        string[] expected =
            ["Dockerfile", "Interview.sln", "README.md", "content", "global.json", "src", "tests", "wwwroot"];

        var found = Directory.EnumerateFileSystemEntries(Repository.Root)
            .Select(entry => Path.GetFileName(entry)!)
            .Where(name => !name.StartsWith('.'))
            .Order(StringComparer.Ordinal);

        Assert.Equal(expected, found);
    }
}
