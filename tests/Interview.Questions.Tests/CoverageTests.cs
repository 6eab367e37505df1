namespace Interview.Questions.Tests;

public sealed class CoverageTests
{
    [Fact]
    public void What_a_subject_lacks_is_said_for_it_and_for_each_topic()
    {
        using var folder = new ContentFolder().Write("questions/replication/claim.md", Samples.TrueFalse);

        var subject = Assert.Single(Coverage.Of(folder.Load()));

        Assert.Equal(
            [
                "Replication needs 5 kinds of question and has 1.",
                "replication/quorum has no guide.",
                "replication/quorum has fewer than 2 questions.",
                "replication/quorum has no question of level 3 or higher.",
            ],
            subject.Gaps);
    }

    [Fact]
    public void A_topic_with_two_questions_and_a_hard_one_lacks_only_its_guide()
    {
        using var folder = new ContentFolder()
            .Write("questions/replication/claim.md", Samples.TrueFalse)
            .Write("questions/replication/overlap.md", Samples.SingleChoice);

        var topic = Assert.Single(Assert.Single(Coverage.Of(folder.Load())).Topics);

        Assert.Equal(["replication/quorum has no guide."], topic.Gaps);
    }

    [Fact]
    public void A_misconception_knows_how_many_questions_find_it_out()
    {
        using var folder = new ContentFolder()
            .Write("questions/replication/claim.md", Samples.TrueFalse.Replace(
                "overlap is", "Overlap is", StringComparison.Ordinal))
            .Write("misconceptions.yaml", """
                replication:
                  Overlap is linearizability: Two readers may disagree.
                  Nobody says this: Nobody does.
                """);

        Assert.Equal([1, 0], folder.Load().Misconceptions.Select(misconception => misconception.QuestionCount));
    }
}
