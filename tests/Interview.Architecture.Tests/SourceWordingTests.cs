using Interview.Questions;
using Interview.Questions.Checking;

namespace Interview.Architecture.Tests;

/// <summary>Applies the content's wording rules to the text in C# and Razor.</summary>
public class SourceWordingTests
{
    private static readonly (string File, string Words)[] Exemptions =
    [
        // Callers look up a model's property by this name.
        ("CommitSafety.cs", "nobody"),
        ("SwimNode.cs", "nobody"),

        // Programs read these: export headers and values, a metric label, a model's prompt, and input patterns.
        ("ExportTables.cs", "Points marked"),
        ("RecordLabels.cs", "the line"),
        ("RecentErrors.cs", "live pages"),
        ("FactValue.cs", "for ever"),
        ("StatedNumber.cs", "4 500"),

        // PostgreSQL reserves both spellings.
        ("SqlNames.cs", "analyse"),
    ];

    [Fact]
    [Trait("Category", "Sampled")]
    [Trait("Category", "CI")]
    public void The_source_uses_standard_wording()
    {
        var files = Repository.Files("src", "*.cs").Concat(Repository.Files("src", "*.razor")).ToList();
        var found = Sweep.Sample(files)
            .Union(files.Where(file => Exemptions.Any(exemption => exemption.File == Path.GetFileName(file))))
            .Where(file => Path.GetFileName(file) != $"{nameof(Wording)}.cs") // It lists the words to avoid.
            .Where(file => !Repository.Relative(file).Contains("/Migrations/", StringComparison.Ordinal))
            .AsParallel()
            .SelectMany(file => Check(Repository.Relative(file), File.ReadAllText(file)))
            .ToArray();

        Repository.AssertNone(found
            .Where(fault => !Exemptions.Any(exemption => Covers(exemption, fault)))
            .Select(fault => fault.ToString()));
        Assert.All(Exemptions, exemption => Assert.Contains(found, fault => Covers(exemption, fault)));
    }

    [Theory]
    [InlineData("A.cs", """var text = "It waits for ever.";""")]
    [InlineData("A.cs", """var text = $"{name} waits for ever.";""")]
    [InlineData("A.cs", """var text = $"It waits {(stuck ? "for ever" : "briefly")}.";""")]
    [InlineData("A.cs", "var text = name + \" waits for \"\n    + $\"ever at {place}.\";")]
    [InlineData("A.cs", "var text = \"\"\"\n    It waits for\n    ever.\n    \"\"\";")]
    [InlineData("A.razor", "<p>@Name waits for\n    ever.</p>")]
    [InlineData("A.razor", """<PageHeader Lead="It waits for ever." />""")]
    [InlineData("A.razor", """<a title="@Name waits for ever.">Open</a>""")]
    [InlineData("A.razor", """<a title="@(count > 1 ? "for ever" : "briefly")">Open</a>""")]
    [InlineData("A.razor", "@if (count < 1) { <p>It waits for ever.</p> }")]
    [InlineData("A.razor", """@code { private string Text => "It waits for ever."; }""")]
    public void Text_is_reported_with_its_file_and_line(string file, string source)
    {
        var fault = Assert.Single(Check(file, $"\n\n{source}\n"));

        Assert.StartsWith($"{file}:3: \"for ever\"", fault.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("A.cs", """/* "for ever" */ var nobody = 1; // for ever""")]
    [InlineData("A.cs", """var text = $"It has {colour} and {9 % 2}.";""")]
    [InlineData("A.cs", """var id = "nobody";""")]
    [InlineData("A.razor", "@* for ever *@ <!-- for ever --> <code>for ever</code>")]
    [InlineData("A.razor", """<p class="big colour">It has @colour and @(9 % 2).</p>""")]
    [InlineData("A.razor", "@code {\n    // for ever\n    private int nobody = 1;\n}")]
    public void Comments_code_and_ids_are_skipped(string file, string source) => Assert.Empty(Check(file, source));

    private static IEnumerable<Fault> Check(string file, string source)
    {
        var strings = Path.GetExtension(file) == ".razor"
            ? SourceStrings.ReadRazor(source)
            : SourceStrings.ReadCSharp(source);
        return
            from found in strings
            where !found.Text.All(char.IsAsciiLetterLower) // A single lowercase word is usually an ID.
            let words = found.Text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
            from fault in Wording.Check(file, found.Line, string.Join(' ', words))
            select fault;
    }

    private static bool Covers((string File, string Words) exemption, Fault fault) =>
        Path.GetFileName(fault.File) == exemption.File
        && fault.Problem.Contains(exemption.Words, StringComparison.Ordinal);
}
