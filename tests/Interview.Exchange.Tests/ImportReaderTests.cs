using System.Text;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange.Tests;

public sealed class ImportReaderTests
{
    [Theory]
    [InlineData("## Locks\n\n#### Q1. Which expires?\n\n- [ ] Mutex\n- [x] Lease\n")]
    [InlineData("1. Which expires?\n    - A. Mutex\n    - B. Lease\n\n    <details><summary>Answer</summary>\n    B")]
    [InlineData("**1. Which expires?**\n\na) Mutex\nb) Lease\n\n**Answer:** b) Lease")]
    [InlineData("- Which expires?\n  - [ ] Mutex\n  - [x] Lease")]
    [InlineData("Which expires?\nA) Mutex\nB) Lease\nANSWER: B")]
    [InlineData("Which expires? {~Mutex =Lease}")]
    [InlineData("No\tQuestion\tA\tB\tCorrect\n1\tWhich expires?\tMutex\tLease\tB")]
    [InlineData("My quiz\n\nquestion;option_1;option_2;answer\nWhich expires?;Mutex;Lease;2")]
    [InlineData("Question,Choices,Answer\nWhich expires?,\"['Mutex', 'Lease']\",Lease")]
    [InlineData("| Question | A | B | Key |\n|---|---|---|---|\n| Which expires? | a) Mutex | b) Lease | b |")]
    [InlineData("Answer,Option 2,Option 1,Question\n2,Lease,Mutex,Which expires?")]
    [InlineData("Which expires?,Mutex,Lease,B")]
    public void A_pasted_choice_keeps_its_key(string text) => Assert.Contains(
        "---\n\nWhich expires?\n\n- [ ] Mutex\n- [x] Lease\n", ReadOne(text), StringComparison.Ordinal);

    [Theory]
    [InlineData("# Locks\n\n## 1. What is a lease?\n\nA lock\n\n[Back to top](#locks)")]
    [InlineData("<details>\n<summary>What is a lease?</summary><br><b>\n\nA lock\n</b></details>\n\nThanks!")]
    [InlineData("Q: What is a lease?\nA: A lock")]
    [InlineData("1. ### What is a lease?\n\n    A lock")]
    [InlineData("Question Number,Question,Answer\n1,What is a lease?,A lock\n2,,")]
    [InlineData("What is a lease?\tA lock")]
    public void A_pasted_answer_becomes_the_model_answer(string text) => Assert.Contains(
        "---\n\nWhat is a lease?\n\n## Model answer\n\nA lock\n\n## Rubric", ReadOne(text), StringComparison.Ordinal);

    [Theory]
    [InlineData("One?,x,y,z,1\nTwo?,x,y,z,3", "x", 0)]
    [InlineData("One?,x,y,z,1\nTwo?,x,y,z,0", "y", 0)]
    [InlineData("One?,x,y,z,1\nTwo?,x,y,z,2", "x", 1)]
    [InlineData("One?,3,2,1,1\nTwo?,x,y,z,y", "1", 0)]
    [InlineData("One?,3,2,1,3", "3", 1)]
    public void The_whole_column_decides_the_key_style_and_doubts_are_reported(string rows, string key, int warnings)
    {
        var import = Read($"question,a,b,c,answer\n{rows}");

        Assert.Contains($"- [x] {key}\n", import.Files[0].Text, StringComparison.Ordinal);
        Assert.Equal(warnings, import.Layout!.Warnings.Length);
    }

    [Theory]
    [InlineData("question,a,b,answer\nOne?,x,y,A\nTwo?,x,y,E", "names no option")]
    [InlineData("question,a,b,answer\nOne?,x,y,A\nTwo?,x,y,", "No option is marked")]
    [InlineData("question,a,b,c,answer\nOne?,x,y,z,A\nTwo?,x,y,z,A - x and maybe C", "Only the start")]
    [InlineData("question,a,b,answer,answer\nOne?,x,y,A,\nTwo?,x,y,A,E", "Only the start")]
    [InlineData("## One?\nx\n## Two?\n- [ ] x\n- [ ] y", "No option is marked")]
    [InlineData("One? {=x ~y}\n\nTwo? {=acks=all ~y}", "several keys")]
    public void A_question_without_a_sure_key_is_held_with_its_line(string text, string reason)
    {
        var import = Read(text).HoldBack();

        Assert.Single(import.Files);
        Assert.Equal(3, Assert.Single(import.Notes).Line);
        Assert.Matches($"two.md was held back.*{reason}", import.Notes[0].What);
    }

    [Theory]
    [InlineData("Question,A,B,C,Answer\nWhich?,Raft,NTP,Paxos,\"A - Raft, C - Paxos\"")]
    [InlineData("Question,A,B,C,Answer\nWhich?,Raft,NTP,Paxos,A: Raft; C: Paxos")]
    [InlineData("1. Which?\nA. Raft\nB. NTP\nC. Paxos\nAnswer: A\nAnswer: C")]
    [InlineData("1. Which?\nA. Raft\nB. NTP\nC. Paxos\n<details><summary>Answer</summary>\nA, C => Both agree.")]
    public void A_key_is_read_to_its_end(string text) =>
        Assert.Contains("- [x] Raft\n- [ ] NTP\n- [x] Paxos\n", ReadOne(text), StringComparison.Ordinal);

    [Fact]
    public void An_equals_sign_inside_a_GIFT_option_on_its_own_line_is_text() => Assert.Contains(
        "- [x] Set acks=all\n- [ ] Compress\n", ReadOne(
            "Which? {\n=Set acks=all\n~Compress\n}"), StringComparison.Ordinal);

    [Theory]
    [InlineData("question,answer\nOne?,x\nTwo?,x, and y", "more cells than the header")]
    [InlineData("question,a,b,answer\nOne?,x,y,A\nTwo?,,,B", "fewer than two")]
    public void An_unreadable_question_is_named_with_its_line(string text, string reason)
    {
        var import = Read(text);

        Assert.Single(import.Files);
        Assert.Equal(3, Assert.Single(import.Notes).Line);
        Assert.Matches($"Two.*{reason}", import.Notes[0].What);
    }

    [Theory]
    [InlineData("question,answer\n\"if x:\n  y()\",1", "if x:\\\n\u00A0\u00A0y()")]
    [InlineData("kind,text\nopen,\"if x:\n  y()\"", "if x:\\\n\u00A0\u00A0y()")]
    [InlineData("question,answer\nWhat is it?,a*b*c", @"a\*b\*c")]
    [InlineData("1. Which runs first?\nAnswer: __init__", @"\_\_init\_\_")]
    [InlineData("## What is it?\nA List<String>", @"A List\<String>")]
    [InlineData("## What is it?\n```sh\n## Why not?\n```", "```sh\n## Why not?\n```")]
    public void Code_stays_as_written(string text, string expected) =>
        Assert.Contains(expected, ReadOne(text), StringComparison.Ordinal);

    [Fact]
    public void Chosen_columns_override_the_guess()
    {
        var options = new SheetOptions(HeaderRow: 1, Roles: [ColumnRole.Answer, ColumnRole.Question]);

        var file = Assert.Single(Read("left,right\nA lock,Lease", options).Files);

        Assert.Contains("Lease\n\n## Model answer\n\nA lock", file.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_Anki_card_is_a_question_and_a_long_gap_is_a_written_answer()
    {
        var words = new string('x', 61);

        Assert.Collection(
            Read($"#separator:tab\n{{{{c1::Raft}}}} has {{{{c2::{words}}}}}").Files,
            file => Assert.Contains($"\n{{{{Raft}}}} has {words}\n", file.Text, StringComparison.Ordinal),
            file => Assert.Contains($"Raft has …\n\n## Model answer\n\n{words}", file.Text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("gapselect", "selectoption")]
    [InlineData("ddwtos", "dragbox")]
    public void Moodles_missing_words_become_gaps(string type, string choice) => Assert.Contains(
        "  - lease\n  - mutex\n---\n\nA {{lease}} expires.",
        ReadOne($"""
            <quiz><question type="{type}"><questiontext><text>A [[2]] expires.</text></questiontext>
            <{choice}><text>mutex</text></{choice}><{choice}><text>lease</text></{choice}></question></quiz>
            """),
        StringComparison.Ordinal);

    private static string ReadOne(string text) => Assert.Single(Read(text).Files).Text;

    private static Import Read(string text, SheetOptions? options = null) =>
        new ImportReader("locks", new ImportDefaults()) { SheetOptions = options ?? new() }
            .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
}
