using System.IO.Enumeration;

namespace Interview.Architecture.Tests;

/// <summary>tests/areas.txt says which tests <c>tests/run AREA</c> runs.</summary>
public sealed class TestAreaTests
{
    private static readonly string[] Patterns =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "tests", "areas.txt"))
            .Where(line => !line.StartsWith('#'))
            .SelectMany(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1)),
    ];

    private static readonly HashSet<string> Namespaces = Repository.Files("tests", "*Tests*.cs")
        .Select(file => Repository.Relative(Path.GetDirectoryName(file)!))
        .Select(folder => folder["tests/Interview.".Length..].Replace('/', '.'))
        .ToHashSet(StringComparer.Ordinal);

    [Fact]
    public void Every_test_is_in_an_area() =>
        Repository.AssertNone(Namespaces.Where(name => !Patterns.Any(pattern => Matches(pattern, name))));

    [Fact]
    public void Every_namespace_of_an_area_has_tests() =>
        Repository.AssertNone(Patterns.Where(pattern => !Namespaces.Any(name => Matches(pattern, name))));

    private static bool Matches(string pattern, string name) => FileSystemName.MatchesSimpleExpression(pattern, name);
}
