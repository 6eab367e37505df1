using System.Text.Json.Nodes;

namespace Interview.Tool.Tests;

public sealed class NoticeTests(EmptyMachine machine)
{
    [Fact]
    public void Every_package_in_the_tool_is_listed_with_a_license_that_is_included()
    {
        var file = Assert.Single(
            Directory.GetFiles(machine.Tools, "Interview.Tool.deps.json", SearchOption.AllDirectories));
        var folder = Path.GetDirectoryName(file)!;
        var packages = JsonNode.Parse(File.ReadAllText(file))!["targets"]![0]!.AsObject()
            .Where(library => (library.Value!["runtime"] ?? library.Value["runtimeTargets"]) is not null)
            .Select(library => library.Key.Replace('/', ' '))
            .Where(name => !name.StartsWith("Interview", StringComparison.OrdinalIgnoreCase))
            .ToList();

        var notices = File.ReadAllLines(Path.Combine(folder, "THIRD-PARTY-NOTICES.txt"));

        Assert.NotEmpty(packages);
        Assert.Empty(packages.Except(notices));
        var licenses = notices.Select(line => line.Split("  License: ")).Where(parts => parts.Length == 2).ToList();
        Assert.InRange(licenses.Count, packages.Count, int.MaxValue);
        Assert.All(licenses, parts => Assert.True(File.Exists(Path.Combine(folder, parts[1])), parts[1]));
        Assert.True(File.Exists(Path.Combine(folder, "licenses", "Lucene.Net", "NOTICE.txt")));
    }
}
