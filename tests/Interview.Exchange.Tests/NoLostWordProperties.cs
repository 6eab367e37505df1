using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Tests;

/// <summary>Mixes the styles that we read. Each "@" becomes a word that appears nowhere else in the file.</summary>
public sealed partial class NoLostWordProperties
{
    private static int Files => Sweep.Count(300);

    private static readonly string[] MarkdownBlocks =
    [
        "# @", "## @ @", "### @", "## What is @?", "#### Q7. @ @", "1. ### Why @?", "**Why @?**", "**Question:** @ @",
        "*Q: How does @ work?*", "Q: @ @?", "A: @ @", "1. Describe @", "12) @ @?", "- Why @?", "-\u00A0@ @?", "* @",
        "  - @ @?", "\t* @", "@ @ @.", "@ @?", "> @ @", "- [ ] @\n- [x] @", "- [ ] @\n- [ ] @", "a) @\nb) @",
        "- A. @\n- B. @\n\nAnswer: B", "Answer: @", "**Answer:** b) @", "Explanation: @ @", "Rubric:\n- @\n- @",
        "Follow-ups: @?", "Red flags:\n@", "<details><summary>What is @?</summary>\n\n@ @\n</details>",
        "<details>\n<summary>Answer</summary>\n@\n</details>", "```\n## @?\n@\n```", "```\n@", "[@](#top)", "---",
        "<!-- @ -->", "[@]: https://example.org", "| @ | @ |\n|---|---|\n| @ | @ | @ |", "@\n===",
        "Question: Explain @. **Answer: @.**", "<script>@</script>", "![@](missing.png)",
        "## Question 2", "**3. Why @?", "1. @\n2. @\n\nThe correct answer is 2.", "The answer is @.", "**@**",
    ];

    private static readonly string[] TableRows =
    [
        "@?,@,@,B,@,@", "@?,@,@,A,,", "@?,,,@ @,@,", "@?,@,@,B) @,,@", "@?,@,@,E,@,@", "@?,@,,A,,", ",,,,,@", "@",
        "@?,@,@,A,@,@,@", "\"@\n@?\",,,,,", ",@,@,A,,", "",
    ];

    private static readonly string[] AikenBlocks =
    [
        "@?\nA) @\nB) @\nANSWER: B", "@?\nA) @\nB) @", "@ @", "@?\nA. @\nB. @\nANSWER: A @", "EXPLANATION: @",
        "HINT: @", "@?\nA) @\n@\nB) @\nANSWER: C", "ANSWER: @",
    ];

    private static readonly string[] GiftBlocks =
    [
        "::@::@? {=@ ~@#@}", "@ {T#@#@}", "@? {}", "// @", "$CATEGORY: @", "@ @", "@ {=@#@ =%50%@} @", "@ {#5:1####@}",
        "@ {=@ -> @ =@ -> @}", "@ {=@ ~@",
    ];

    [Theory]
    [InlineData("markdown")]
    [InlineData("csv")]
    [InlineData("aiken")]
    [InlineData("gift")]
    [Trait("Category", "Sampled")]
    public void Every_word_is_in_a_question_or_listed_as_unused(string format)
    {
        var read = 0;
        for (var seed = 0; seed < Files; seed++)
        {
            var text = Generate(format, new Random(seed));
            var import = new ImportReader("locks", new ImportDefaults()) { Format = format }
                .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
            if (import.Files.IsEmpty)
            {
                Assert.NotNull(import.Problem);
                continue;
            }

            read++;
            var kept = import.Files.Select(file => file.Text)
                .Concat(import.Unused.Select(unused => unused.Source.Text));
            AssertHasWords(text, string.Join('\n', kept), seed);
        }

        Assert.InRange(read, Files / 2, Files);
    }

    private static void AssertHasWords(string before, string after, int seed)
    {
        var lost = ListWords(before).Except(ListWords(after), StringComparer.Ordinal).ToList();
        Assert.True(lost.Count == 0, $"Seed {seed} loses {string.Join(", ", lost)} of:\n{before}\n\nKept:\n{after}");
    }

    private static IEnumerable<string> ListWords(string text) => WordRegex().Matches(text).Select(word => word.Value);

    private static string Generate(string format, Random random)
    {
        var (start, blocks) = format switch
        {
            "markdown" => ("", MarkdownBlocks),
            "csv" => ("@ @\nQuestion,A,B,Answer,Why,Owner\n", TableRows),
            "aiken" => ("", AikenBlocks),
            _ => ("", GiftBlocks),
        };
        var template = start + string.Concat(
            random.GetItems(blocks, random.Next(3, 16)).Select(block => block + (random.Next(3) == 0 ? "\n" : "\n\n")));

        var text = new StringBuilder();
        foreach (var (index, part) in template.Split('@').Index())
        {
            if (index > 0)
            {
                text.Append("zq").Append((char)('a' + (index / 26))).Append((char)('a' + (index % 26))).Append('z');
            }

            text.Append(part);
        }

        return text.ToString();
    }

    [GeneratedRegex("zq[a-z]{2}z", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();
}
