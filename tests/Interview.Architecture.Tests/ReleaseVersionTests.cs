using System.Xml.Linq;

namespace Interview.Architecture.Tests;

public sealed class ReleaseVersionTests
{
    /// <summary>The cells of the table of releases: version, commit, and data format.</summary>
    private static readonly List<string[]> Releases =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "src", "docs", "releases.md"))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .Where(cells => cells.Length == 3 && Version.TryParse(cells[0], out _)),
    ];

    [Fact]
    public void The_next_release_has_a_higher_version_than_every_earlier_one()
    {
        var properties = XDocument.Load(Path.Combine(Repository.Root, "src", "Directory.Build.props"));
        var next = Version.Parse(properties.Descendants("Version").Single().Value);

        Assert.NotEmpty(Releases);
        Assert.All(Releases, release => Assert.True(Version.Parse(release[0]) < next, $"{release[0]} is released."));
    }

    [Fact]
    public void Each_release_in_the_changelog_starts_with_what_to_do_when_you_upgrade()
    {
        var paragraphs = File.ReadAllText(Path.Combine(Repository.Root, "content", "docs", "changelog.md"))
            .ReplaceLineEndings("\n")
            .Split("\n\n");
        var starts = Releases.Skip(1).Select(release => $"Commit {release[1]}").Append("Not released yet.");

        Assert.All(starts, start => Assert.StartsWith(
            "**When you upgrade:**",
            paragraphs.SkipWhile(text => !text.StartsWith(start, StringComparison.Ordinal)).ElementAtOrDefault(1),
            StringComparison.Ordinal));
    }

    [Fact]
    public void Every_released_data_format_has_a_recorded_database()
    {
        var recorded = Repository.Files("tests/Interview.Data.Tests/Formats", "*.sqlite");

        Assert.Equal(
            Releases.Select(release => release[2]).ToHashSet(StringComparer.Ordinal),
            recorded.Select(file => Path.GetFileNameWithoutExtension(file)).ToHashSet(StringComparer.Ordinal));
    }
}
