using System.Text;
using Interview.Exchange.Fixing;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Tests;

/// <summary>Checks the answers that people type beside their questions, or after all of them.</summary>
public sealed class AnswerPlacementTests
{
    [Theory]
    [InlineData("Why lock? - races on a counter", "Why lock?", "races on a counter")]
    [InlineData("Why log? - write ahead, then apply", "Why log?", "write ahead, then apply")]
    [InlineData("Why lock? -> races", "Why lock?", "races")]
    [InlineData("Why lock? (looking for: races)", "Why lock?", "races")]
    [InlineData("Why lock? [stops races]", "Why lock?", "stops races")]
    [InlineData("Why lock? It stops races.", "Why lock?", "It stops races.")]
    [InlineData("Define a quorum. - a majority", "Define a quorum.", "a majority")]
    [InlineData("Name a protocol that blocks => 2PC", "Name a protocol that blocks", "2PC")]
    [InlineData("Name the default level: read committed", "Name the default level", "read committed")]
    [InlineData("Describe backpressure - slowing the sender", "Describe backpressure", "slowing the sender")]
    [InlineData("How long is a commit? 2 phases", "How long is a commit?", "2 phases")]
    public void An_answer_in_its_question_s_line_is_held_back(string line, string prompt, string answer)
    {
        var corrected = Assert.Single(Read($"1. {line}\n2. Why shard?").Files, IsHeld).MoveAnswer();

        Assert.Contains($"title: {prompt}\nkind: open\n", corrected, StringComparison.Ordinal);
        Assert.Contains($"\n\n{prompt}\n\n## Model answer\n\n{answer}\n", corrected, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Which port? => 5432", "numeric", "5432")]
    [InlineData("Which port? 5432", "numeric", "5432")]
    [InlineData("How many a day? (Answer: 4,320,000)", "numeric", "4320000")]
    [InlineData("How many of five? Three.", "numeric", "3")]
    [InlineData("How long? - 40 ms", "numeric", "40 ms")]
    [InlineData("Is POST idempotent? - False", "true-false", "false")]
    public void A_moved_number_or_truth_value_is_scored_automatically(string line, string kind, string key)
    {
        var corrected = Assert.Single(Read($"1. {line}").Files).MoveAnswer()?.Replace("\"", "");

        Assert.Contains($"kind: {kind}\n", corrected, StringComparison.Ordinal);
        Assert.Contains($"answer: {key}\n", corrected, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Is a lease a lock? Discuss.")]
    [InlineData("Why lock? Be specific.")]
    [InlineData("Why lock? (5 points)")]
    [InlineData("Explain these terms: lease, lock, and latch")]
    [InlineData("How many nodes? Assume that two fail.")]
    [InlineData("What does this print? `1 + 1`")]
    public void A_task_after_the_question_is_not_an_answer(string line) =>
        Assert.DoesNotContain(Read($"1. {line}").Files, IsHeld);

    [Fact]
    public void A_truth_value_after_its_statement_is_its_key()
    {
        var file = Assert.Single(Read("1. True or false: TCP keeps order. True").Files);

        Assert.Contains("answer: true\n", file.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("order. True", file.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rubric_of_one_line_can_be_split()
    {
        var file = Assert.Single(Read("1. Why twice?\n   Look for: a key, a constraint, and one transaction").Files);

        Assert.Empty(file.Doubts);
        Assert.Contains("* a key\n* a constraint\n* one transaction\n", file.Fix(
            new QuestionFix(FixKind.SplitRubric))[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Answers\n1. b\n2. a")]
    [InlineData("## Answer key\n\n2) A\n1) B\n")]
    [InlineData("**Answers:**\n1 - Disk\n2 - A partition")]
    [InlineData("## Full answer key\n\n| No | Key |\n|---|---|\n| 1 | B |\n| 2 | A |")]
    public void A_key_at_the_end_answers_each_question(string key)
    {
        var import = Read($"1. Durable?\na) RAM\nb) Disk\n\n2. Ordered?\na) A partition\nb) A topic\n\n{key}");

        Assert.Empty(import.Unused);
        Assert.Collection(
            import.Files,
            file => Assert.Contains("- [ ] RAM\n- [x] Disk\n", file.Text, StringComparison.Ordinal),
            file => Assert.Contains("- [x] A partition\n- [ ] A topic\n", file.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void A_key_that_cannot_be_read_holds_its_questions() => Assert.Equal(
        [true, true],
        Read("1. Which?\na) RAM\nb) Disk\n\n2. Which?\na) Log\nb) Map\n\nAnswers\n1. b 2. a").Files.Select(IsHeld));

    [Fact]
    public void The_steps_of_a_last_answer_are_not_a_key() => Assert.Contains(
        "Prepare",
        Read("## 1. Why lock?\nAnswer: Races\n## 2. Which phases?\nAnswers:\n1. Prepare\n2. Commit").Files[1].Text,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("** 2. Explain logs.**")]
    [InlineData("2.** Explain logs.**")]
    [InlineData("*2. Explain logs.**")]
    [InlineData(" **2. Explain logs.**")]
    [InlineData("***2. Explain logs.***")]
    [InlineData("__2. Explain logs.__")]
    [InlineData("2. **Explain logs.")]
    [InlineData("2. Explain logs.**")]
    public void A_question_with_broken_bold_does_not_join_the_answer_above(string line) => Assert.Contains(
        "\n\nExplain logs.\n\n## Model answer\n\nCrashes.",
        Read($"**1. Why lock?**\nRaces.\n\n{line}\nCrashes.\n\n**3. Why shard?**\nSize.").Files[1].Text,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Total,,5")]
    [InlineData("TOTAL:,,")]
    [InlineData(",Total points,5")]
    public void A_row_of_totals_is_not_a_question(string row)
    {
        var import = Read($"Question,Answer,Points\nTotal order,One order for all,2\nWhy log?,Crashes,3\n{row}");

        Assert.Equal(2, import.Files.Length);
        Assert.Equal(UnusedReason.Total, Assert.Single(import.Unused).Reason);
    }

    private static bool IsHeld(ImportedFile file) => !file.Doubts.IsEmpty;

    private static Import Read(string text) =>
        new ImportReader("own", new ImportDefaults("none", 3)) { IsForPreview = true }
        .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
}
