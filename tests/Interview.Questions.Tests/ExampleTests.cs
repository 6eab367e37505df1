using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Questions.Checking;

namespace Interview.Questions.Tests;

/// <summary>The folder Examples has a file of each kind, and the manual names one of each in the bank.</summary>
public sealed partial class ExampleTests
{
    private static readonly string[] Kinds =
    [
        "claim", "cloze", "code", "fix", "history", "match", "multiple-choice", "numeric", "open", "order",
        "predict", "schedule", "single-choice", "true-false",
    ];

    [Fact]
    public void Every_example_is_good_and_every_kind_has_one()
    {
        var examples = Path.Combine(Repository.Root, "tests", "Interview.Questions.Tests", "Examples");
        using var folder = new ContentFolder();
        foreach (var file in Directory.GetFiles(examples, "*.md", SearchOption.AllDirectories))
        {
            folder.Write(Path.GetRelativePath(examples, file), File.ReadAllText(file));
        }

        var bank = folder.Write("topics.yaml", Own("topics.yaml")).Write("sources.yaml", Own("sources.yaml")).Load();

        Assert.Empty(AnswerProof.Lint(bank));
        Assert.Equal(Kinds, bank.Questions.Select(question => question.Kind).Distinct().Order(StringComparer.Ordinal));
        Assert.Single(bank.Plans);
        Assert.Equal(
            [typeof(FigurePart), typeof(SequencePart), typeof(FlowPart)],
            Assert.Single(bank.Docs).Parts.Select(part => part.GetType()));
    }

    [Fact]
    public void The_manual_names_a_file_to_copy_for_each_kind()
    {
        var sections = Own("docs/question-files.md").Split("\n### ");

        Assert.All(Kinds, kind =>
        {
            var section = Assert.Single(sections, value => value.StartsWith($"{kind}\n", StringComparison.Ordinal));
            var example = Own(Example().Match(section).Groups["file"].Value);
            Assert.Contains($"\nkind: {kind}\n", example, StringComparison.Ordinal);
        });
    }

    private static string Own(string file) => File.ReadAllText(Path.Combine(OwnBank.Content, file));

    [GeneratedRegex("^Example: `content/(?<file>.+)`$", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex Example();
}
