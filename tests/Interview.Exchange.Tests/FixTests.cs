using System.Text;
using Interview.Exchange.Fixing;

namespace Interview.Exchange.Tests;

/// <summary>Checks the corrections that a click in the preview makes.</summary>
public sealed class FixTests
{
    [Fact]
    public void Choosing_an_option_gives_a_question_its_key_and_settles_the_doubt()
    {
        var chosen = Apply(Read("1. Which?\nA) Mutex\nB) Lease\nC) Token"), FixKind.SetKey, 1);
        var two = Apply(chosen, FixKind.ToggleKey, 2);

        Assert.Empty(chosen.Doubts);
        Assert.Contains("- [ ] Mutex\n- [x] Lease\n- [ ] Token", Write(chosen), StringComparison.Ordinal);
        Assert.Matches(@"(?s)multiple-choice.*\[x\] Lease\n- \[x\] Token", Write(two));
        Assert.True(Apply(chosen, FixKind.ToggleKey, 1).LacksKey);
    }

    [Theory]
    [InlineData(
        "1. Describe back-pressure. Bounded queues matter.", "Describe back-pressure.", "Bounded queues matter.")]
    [InlineData("1. Explain keys (store the first response).", "Explain keys.", "store the first response")]
    [InlineData("Question,Topic\nDescribe a lease. It ends.,Locks", "Describe a lease.", "It ends.")]
    [InlineData("1. How do you decrement i? i--", "How do you decrement i?", "i--")]
    public void A_sentence_becomes_the_answer(string text, string prompt, string answer)
    {
        var question = Read(text);

        var moved = Apply(question, FixKind.MakeAnswer, question.Sentences[1].Start);

        Assert.Contains($"\n\n{prompt}\n\n## Model answer\n\n{answer}\n", Write(moved), StringComparison.Ordinal);
    }

    [Fact]
    public void Code_that_was_read_as_the_answer_moves_to_the_prompt()
    {
        var question = Read("## What is the output?\n```\nprint(1)\n```\nIt prints one.");

        var moved = Apply(question, FixKind.MakePrompt, question.Sentences[1].Start);

        Assert.NotEmpty(question.Doubts);
        Assert.Empty(moved.Doubts);
        Assert.Contains("print(1)\n```\n\n## Model answer\n\nIt prints one.", Write(moved), StringComparison.Ordinal);
    }

    [Fact]
    public void A_split_gives_the_options_to_the_question_above_them()
    {
        var question = Read("1. Why lock? Which ends?\nA) Mutex\nB) Lease\nAnswer: B");
        var sentence = question.Sentences.Single(sentence => sentence.Markdown == "Which ends?");

        var parts = question.Apply(new QuestionFix(FixKind.Split, sentence.Start)).Select(Write).ToList();

        Assert.Contains("title: Why lock?\nkind: open", parts[0], StringComparison.Ordinal);
        Assert.Matches(@"\n\nWhich ends\?\n\n- \[.\] Mutex\n- \[.\] Lease\n", parts[^1]);
    }

    [Fact]
    public void A_split_reads_a_question_that_an_explanation_took()
    {
        var question = Read(
            "## Which?\nA) x\nB) y\nAnswer: A\n\nLocks end when?\nA) Never\nB) Soon\nAnswer: B\n## Why?");

        var second = question.Apply(new QuestionFix(FixKind.Split, question.Sentences[1].Start)).Last();

        Assert.NotEmpty(question.Doubts);
        Assert.Contains("Locks end when?\n\n- [ ] Never\n- [x] Soon", Write(second), StringComparison.Ordinal);
    }

    [Fact]
    public void Options_can_be_the_parts_of_a_written_question() => Assert.Contains(
        "Explain these.\n\na) Leases\n\nb) Locks\n\n## Model answer",
        Write(Apply(Read("1. Explain these.\na) Leases\nb) Locks"), FixKind.MakeWritten, 0)),
        StringComparison.Ordinal);

    private static FixableQuestion Apply(FixableQuestion question, FixKind kind, int position) =>
        Assert.Single(question.Apply(new QuestionFix(kind, position)));

    private static string Write(FixableQuestion question) => question.WriteForPreview("own/a");

    private static FixableQuestion Read(string text) =>
        new ImportReader("own", new ImportDefaults("none", 3)) { IsForPreview = true }
            .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "").Files[0].Fixable!;
}
