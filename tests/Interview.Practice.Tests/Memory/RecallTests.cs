using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

public sealed class RecallTests
{
    [Theory]
    [InlineData(1, null, 1, Recall.Good)]
    [InlineData(1, Confidence.Low, 1, Recall.Good)]
    [InlineData(1, Confidence.High, 1, Recall.Easy)]
    [InlineData(1, Confidence.High, 2, Recall.Good)]
    [InlineData(0, null, 1, Recall.Again)]
    [InlineData(0, Confidence.Low, 1, Recall.Again)]
    [InlineData(.75, Confidence.High, 1, Recall.Again)]
    public void An_answer_says_how_well_it_was_remembered(
        double score, Confidence? confidence, int tries, Recall recall) =>
        Assert.Equal(recall, SpacedRepetition.GetRecall(score, confidence, tries));
}
