using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>The checklist in src/docs/security.md names the tests that cover its items.</summary>
public sealed partial class SecurityPageTests
{
    private static readonly string[] Rows =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "src", "docs", "security.md"))
            .Where(line => FirstId().IsMatch(line)),
    ];

    [Fact]
    public void Every_test_that_it_names_exists()
    {
        var classes = Repository.Files("tests", "*Tests.cs").Select(file => Path.GetFileNameWithoutExtension(file)!)
            .ToHashSet(StringComparer.Ordinal);

        Repository.AssertNone(Rows.SelectMany(row => TestName().Matches(row)).Select(match => match.Value)
            .Where(name => !classes.Contains(name)));
    }

    [Fact]
    public void Every_item_has_a_test_or_says_why_not()
    {
        Assert.NotEmpty(Rows);
        Repository.AssertNone(Rows.Where(row =>
            row.Split('|')[^2].Trim() is var test
            && !TestName().IsMatch(test)
            && !test.StartsWith("Gap", StringComparison.Ordinal)
            && test != "No automated test"));
    }

    [GeneratedRegex(@"^\| [0-9]+\.[0-9]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex FirstId();

    [GeneratedRegex("[A-Z][A-Za-z]+Tests", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex TestName();
}
