using FsCheck;
using FsCheck.Fluent;

namespace Interview.Questions.Tests;

public sealed class AnyFileProperties
{
    // Random fragments of valid files, YAML, and Markdown.
    private static readonly Gen<string> Parts = Gen.Elements(
        "---\n", "---\n", "id: replication/any\n", "title: T\n", "kind: ", "single-choice\n", "numeric\n",
        "true-false\n", "answer: ", "1 s\n", "level: 3\n", "sources: [gifford-1979]\n", "topic: replication/quorum\n",
        "check: {", "}\n", "[", "]", "? ", ": ", "- ", "- [x] ", "- [ ] ", "  > Misconception: ", "a. b\n", "&a ",
        "*a ", "!!x ", "|\n", ">\n", "\"", "'", "\n", "## Why\n", "\t", "%YAML 1.1\n", "...\n", "\0", "\uFEFF", "{{",
        "#", "é", "mistakes:\n", "  - value: 1\n")
        .ArrayOf().Select(string.Concat);

    // Most inputs have front matter, so that the body parser is reached too.
    private static readonly Gen<string> Texts = Gen.Zip(Parts, Parts).SelectMany(
        parts => Gen.Elements(
            $"---\n{parts.Item1}\n---\n{parts.Item2}",
            $"---\nid: replication/any\nkind: single-choice\n{parts.Item1}\n---\n{parts.Item2}",
            parts.Item1));

    [Fact]
    [Trait("Category", "Sampled")]
    public void No_file_stops_the_bank()
    {
        using var folder = new ContentFolder();
        Prop.ForAll(Texts.ToArbitrary(), text =>
        {
            var bank = folder.Write("questions/replication/any.md", text)
                .Write("quizzes/any.md", text)
                .Write("docs/any.md", text)
                .Write("topics.yaml", text)
                .Write("sources.yaml", text)
                .Load();
            return bank.Faults.All(fault => fault.Line >= 1 && fault.Line <= text.Split('\n').Length);
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(Sweep.Count(500)));
    }

    [Theory]
    [InlineData("---\n\0", 2)]
    [InlineData("---\n", 1)]
    public void A_file_without_keys_is_at_fault_on_a_line_it_has(string text, int line)
    {
        using var folder = new ContentFolder();

        var faults = folder.Write("topics.yaml", text).Load().Faults;

        Assert.Contains(faults, fault => fault.File == "topics.yaml" && fault.Line == line);
    }
}
