using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

public sealed class RecallTests
{
    [Theory]
    [InlineData(1, null, 1, Recall.Good)]
    [InlineData(1, Certainty.Low, 1, Recall.Good)]
    [InlineData(1, Certainty.High, 1, Recall.Easy)]
    [InlineData(1, Certainty.High, 2, Recall.Good)]
    [InlineData(0, null, 1, Recall.Again)]
    [InlineData(0, Certainty.Low, 1, Recall.Again)]
    [InlineData(.75, Certainty.High, 1, Recall.Again)]
    public void An_answer_says_how_well_it_was_remembered(
        double score, Certainty? confidence, int tries, Recall recall) =>
        Assert.Equal(recall, SpacedRepetition.RecallOf(score, confidence, tries));
}
