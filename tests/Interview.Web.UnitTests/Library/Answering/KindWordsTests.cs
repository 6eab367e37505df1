using Interview.Questions.Kinds;
using Interview.Questions.Tests;

namespace Interview.Web.UnitTests.Library.Answering;

public sealed class KindWordsTests
{
    [Fact]
    public void A_kind_is_called_by_what_the_reader_does()
    {
        using var folder = new ContentFolder()
            .Write("questions/replication/overlap.md", Samples.SingleChoice)
            .Write("questions/replication/several.md", Samples.MultipleChoice)
            .Write("questions/replication/claim.md", Samples.TrueFalse)
            .Write("questions/replication/number.md", Samples.Numeric)
            .Write($"questions/{PartSamples.Id}.md", PartSamples.File(PartSamples.Order, PartSamples.Steps));

        Assert.Equal(
            ["A number", "One answer", "Put in order", "Several answers", "True or false"],
            folder.Load().Questions.Select(question => QuestionKinds.Get(question).Label)
                .Order(StringComparer.Ordinal));
    }
}
