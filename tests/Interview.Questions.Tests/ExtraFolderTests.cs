namespace Interview.Questions.Tests;

/// <summary>A second folder adds to a bank.</summary>
public sealed class ExtraFolderTests : IDisposable
{
    private readonly ContentFolder _bank = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice)
        .Write("questions/replication/claim.md", Samples.TrueFalse);

    private readonly ContentFolder _extra = new();

    public void Dispose()
    {
        _bank.Dispose();
        _extra.Dispose();
    }

    [Fact]
    public void It_needs_no_register_of_its_own()
    {
        File.Delete(Path.Combine(_extra.Path, "topics.yaml"));
        File.Delete(Path.Combine(_extra.Path, "sources.yaml"));
        _extra.Write("questions/replication/number.md", Samples.Numeric);

        var bank = Load();

        Assert.Empty(bank.Faults);
        Assert.Equal(
            ["replication/claim", "replication/number", "replication/overlap"],
            bank.Questions.Select(question => question.Id));
    }

    [Fact]
    public void Its_topics_join_their_subjects()
    {
        _extra.Write("topics.yaml", """
            modules:
              - slug: ours
                title: Our systems
                topics:
                  - { slug: ours/orders, title: Orders }
              - slug: replication
                title: Copies
                topics:
                  - { slug: replication/regions, title: Our regions }
            """);

        var bank = Load();

        Assert.Empty(bank.Faults);
        Assert.Equal(
            ["Replication: Quorums", "Replication: Our regions", "Our systems: Orders"],
            bank.Topics.Select(topic => $"{topic.Subject.Title}: {topic.Title}"));
    }

    [Fact]
    public void Its_file_replaces_that_with_the_same_path_also_when_it_has_a_fault()
    {
        _extra.Write("questions/replication/claim.md", "Not a question");

        var bank = Load();

        Assert.Null(bank.Find("replication/claim"));
        Assert.Equal("questions/replication/claim.md", Assert.Single(bank.Faults).File);
    }

    private QuestionBank Load() => QuestionBank.Load([_bank.Path, _extra.Path], manual: null);
}
