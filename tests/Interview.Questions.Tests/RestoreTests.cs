using Interview.Questions.Kinds;

namespace Interview.Questions.Tests;

public sealed class RestoreTests : IDisposable
{
    private readonly ContentFolder _folder = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_frozen_question_is_as_it_was()
    {
        var before = _folder.Load().Find("replication/overlap")!;
        _folder.Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
            "What do both", "What on earth do both", StringComparison.Ordinal));
        var bank = _folder.Load();

        var restored = bank.Restore("replication/overlap", before.Source);

        Assert.Equal(before, restored);
        Assert.NotEqual(bank.Find("replication/overlap"), restored);
        Assert.Equal("What do both sets share?", restored.Prompt.Plain);
    }

    [Fact]
    public void A_question_that_did_not_change_is_the_same_object()
    {
        var bank = _folder.Load();
        var current = bank.Find("replication/overlap")!;

        Assert.Same(current, bank.Restore(current.Id, current.Source));
    }

    [Fact]
    public void A_topic_and_a_source_that_are_gone_do_not_stop_it()
    {
        var source = _folder.Load().Find("replication/overlap")!.Source;
        _folder.Write("topics.yaml", "modules: []\n")
            .Write("sources.yaml", "x:\n  authors: A\n  title: T\n  published: P\n");
        File.Delete(Path.Combine(_folder.Path, "questions/replication/overlap.md"));

        var restored = _folder.Load().Restore("replication/overlap", source);

        Assert.Equal("replication/quorum", restored.Topic);
        Assert.Equal("gifford-1979", Assert.Single(restored.Sources).Source.Title);
    }

    [Fact]
    public void A_misconception_that_is_gone_does_not_stop_it()
    {
        const string Register = "replication:\n  A quorum is every replica: It is any set that is large enough.\n";
        var source = Samples.SingleChoice.Replace("a quorum is every replica.\n  > It is any set that is large enough.",
            "A quorum is every replica.", StringComparison.Ordinal);
        _folder.Write("misconceptions.yaml", Register.Replace("every replica", "every node", StringComparison.Ordinal));

        var restored = (ChoiceQuestion)_folder.Load().Restore("replication/overlap", source);

        Assert.Equal("A quorum is every replica", restored.Options[2].Misconception);
    }

    [Theory]
    [InlineData("single-choice", "", "Who leads?\n\n- [x] Raft\n- [ ] FTP", "0", "1")]
    [InlineData("true-false", "answer: false", "The sky is green.", "false", "true")]
    [InlineData("true-false", "answer: false", "The sky is green.\n\n> It is blue.", "false", "true")]
    [InlineData("numeric", "answer: 3\nmistakes:\n  - value: 2\n    misconception:", "How many?", "3", "2")]
    [InlineData("cloze", "words: [Raft, FTP]", "{{Raft}} leads.", "Raft", "FTP")]
    [InlineData("open", "", "Who leads?\n\n## Model answer\n\nRaft", "0\nRaft", "\nFTP")]
    public void A_prompt_and_an_answer_are_enough_outside_the_bank(
        string kind, string keys, string body, string right, string wrong)
    {
        var head = $"---\nid: own/1\ntitle: T\nkind: {kind}\ntopic: Mine\nlevel: 3\n{keys}\n---\n\n";

        var question = _folder.Load().Restore("own/1", head + body);

        Assert.Equal(1, question.GradeAnswer(question.Read(right).Response!).Score);
        Assert.Equal(0, question.GradeAnswer(question.Read(wrong).Response!).Score);
        Assert.DoesNotContain("blue", question.Prompt.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void A_written_question_needs_only_a_prompt()
    {
        const string Text = "---\nid: own/1\ntitle: T\nkind: open\ntopic: Mine\nlevel: 3\n---\n\nWho leads?\n";

        Assert.False(_folder.Load().Restore("own/1", Text).HasAnswer);
    }

    [Fact]
    public void A_text_that_is_no_question_is_said_with_its_place()
    {
        var bank = _folder.Load();

        var exception = Assert.ThrowsAny<FormatException>(
            () => bank.Restore("replication/overlap", "---\n---\n"));

        Assert.StartsWith(
            "questions/replication/overlap.md:2: There are no keys here.", exception.Message, StringComparison.Ordinal);
    }
}
