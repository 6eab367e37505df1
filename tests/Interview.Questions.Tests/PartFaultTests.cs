namespace Interview.Questions.Tests;

/// <summary>Each case introduces one error into a valid question, and gives the expected line and message.</summary>
public sealed class PartFaultTests
{
    [Theory]
    [InlineData("1 < 3,", "1 > 3,", 8, "\"1 > 3\" isn't a pair of steps.")]
    [InlineData("3 < 4]", "3 < 5]", 8, "\"3 < 5\" names a step that doesn't exist.")]
    [InlineData("1 < 3,", "3 < 1,", 8, "\"3 < 1\" contradicts the list.")]
    [InlineData("1 < 3,", "1 < 2 < 1,", 8, "\"1 < 2 < 1\" contradicts the list.")]
    [InlineData("[1 < 3, 2 < 3, 3 < 4]", "[]", 8, "No step has to come before another.")]
    [InlineData("4. The follower leads.", "4. A follower misses heartbeats.", 17, "Another step is identical.")]
    [InlineData("4. The follower leads.", "4.", 17, "This step is empty.")]
    [InlineData("4. The follower leads.", "4. It leads.\n\nGo on.", 19, "There is text after the numbered list.")]
    [InlineData("4. The", "4. a\n5. b\n6. c\n7. d\n8. e\n9. f\n10. The", 13, "The number of steps is 10.")]
    public void Steps_that_cannot_be_put_in_order_are_faults(string good, string bad, int line, string problem) =>
        AssertFault(PartSamples.Order, PartSamples.Steps, good, bad, line, problem);

    [Theory]
    [InlineData("| Show the plan |", "| Sell a seat |", 15, "Another left cell is identical.")]
    [InlineData("| Show the plan | Any replica |", "| Show the plan | |", 15, "The right cell of this row is empty.")]
    [InlineData(
        "|  | A global lock |", "|  | Any replica |", 17,
        "This row has no left cell, and its right cell is a duplicate.")]
    [InlineData("| Why |\n|---|", "| Why | More |\n|---|---|", 12, "The table has 4 columns.")]
    [InlineData("|  | A global lock | |", "|  | A global lock | |\n\nChoose.", 19, "There is text after the table.")]
    public void Rows_that_cannot_be_placed_are_faults(string good, string bad, int line, string problem) =>
        AssertFault(PartSamples.Match, PartSamples.Table, good, bad, line, problem);

    [Theory]
    [InlineData("{{term}}", "{{}}", 12, "The gap {{}} has an empty answer.")]
    [InlineData("{{3|three}}", "{{3|}}", 12, "The gap {{3|}} has an empty answer.")]
    [InlineData("{{term}}", "{{term}", 12, "A gap here cannot be read.")]
    [InlineData("{{term}}", "`{{term}}`", 12, "A gap here cannot be read.")]
    [InlineData("{{term}}", "{{a}} {{b}} {{c}} {{d}} {{e}}", 10, "The number of gaps is 7.")]
    public void Gaps_that_cannot_be_filled_are_faults(string good, string bad, int line, string problem) =>
        AssertFault(PartSamples.Cloze, PartSamples.Gaps, good, bad, line, problem);

    [Theory]
    [InlineData("[3, Term, read write lease, index]", "There are too few distractors.")]
    [InlineData("[3, read write lease, index, leader]", "The answer \"term\" is not among the words.")]
    [InlineData("[3, term, read write lease, index, vote, Index]", "The word \"Index\" appears twice.")]
    public void Words_that_give_the_answer_away_or_lack_it_are_faults(string words, string problem) =>
        AssertFault(PartSamples.Cloze, PartSamples.Gaps, "kind: cloze", $"kind: cloze\nwords: {words}", 8, problem);

    [Theory]
    [InlineData(
        "## Model answer\n\nEnough replicas to decide.\n", "", 10, "The section \"## Model answer\" is missing.")]
    [InlineData("- Gives a number.", "Gives a number.", 18, "The number of points is 2.")]
    [InlineData("- Gives a number.", "- Names a majority.", 22, "Another point is identical.")]
    [InlineData("> Terms: more than half", "> More than half", 21, "This isn't a list of terms.")]
    [InlineData("> Terms: more than half", "> Terms: more, , half", 21, "A term is empty.")]
    [InlineData("- Gives a number.", "\nAnd so on.", 23, "The rubric is not one list.")]
    public void A_rubric_that_nobody_can_mark_by_is_a_fault(string good, string bad, int line, string problem) =>
        AssertFault(PartSamples.Open, PartSamples.Rubric, good, bad, line, problem);

    [Theory]
    [InlineData(PartSamples.Order, 11, "The prompt does not end in a numbered list.")]
    [InlineData(PartSamples.Match, 10, "The prompt does not end in a table.")]
    [InlineData(PartSamples.Cloze, 10, "The prompt has no gap.")]
    public void A_prompt_without_parts_is_a_fault(string keys, int line, string problem) =>
        AssertFault(keys, "What now?", "What now?", "What then?", line, problem);

    [Fact]
    public void An_open_question_is_left_out_of_a_quiz()
    {
        using var folder = new ContentFolder();
        folder.Write("questions/replication/overlap.md", Samples.SingleChoice);
        folder.Write($"questions/{PartSamples.Id}.md", PartSamples.File(PartSamples.Open, PartSamples.Rubric));
        folder.Write(
            "quizzes/first.md",
            Samples.Quiz.Replace("replication/several", PartSamples.Id, StringComparison.Ordinal));

        var bank = folder.Load();

        Assert.Equal(["replication/overlap"], bank.FindQuiz("first")!.Questions.Select(question => question.Id));
        var fault = Assert.Single(bank.Faults);
        Assert.Equal((10, "quizzes/first.md"), (fault.Line, fault.File));
        Assert.Contains("is an open question", fault.Problem, StringComparison.Ordinal);
    }

    private static void AssertFault(string keys, string body, string good, string bad, int line, string problem)
    {
        var faults = Samples.FaultsOf(PartSamples.File(keys, body), PartSamples.Id, good, bad).ToList();

        Assert.Contains($"{line}: {problem}", faults.Select(fault => $"{fault.Line}: {fault.Problem}"));
        Assert.All(faults, fault => Assert.NotEmpty(fault.Advice));
    }
}
