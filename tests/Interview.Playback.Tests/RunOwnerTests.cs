using Interview.Architecture.Tests;
using Interview.Playback.Answers;

namespace Interview.Playback.Tests;

/// <summary>Options are numbered as in their files, from 0.</summary>
public sealed class RunOwnerTests
{
    [Theory]
    [InlineData("failures/last-server-standing", 1, true, "Your fix", true)]
    [InlineData("failures/last-server-standing", 1, false, "This fix", true)]
    [InlineData("failures/last-server-standing", 0, false, "The correct fix", true)]
    [InlineData("failures/a-username-given-out-twice", 1, true, "Your answer", true)]
    [InlineData("replication/quorum-overlap", 1, true, "Your answer", false)]
    [InlineData("replication/quorum-overlap", 3, true, "What happens", false)]
    public void A_picture_is_an_answers_own_only_if_that_answer_decides_what_runs(
        string id, int option, bool isChosen, string label, bool isJoined)
    {
        var question = ShippedContent.Bank.Find(id)!;

        var owner = RunOwner.OfRun(question, AnswerTab.ListAll(question, [])[option], isChosen);

        Assert.Equal(new RunOwner(label, isJoined), owner);
    }

    [Fact]
    public void An_answer_without_a_run_is_not_joined_to_the_correct_fix()
    {
        var question = ShippedContent.Bank.Find("failures/last-server-standing")!;

        var owner = RunOwner.OfBorrowedRun(question, AnswerTab.ListAll(question, [])[0]);

        Assert.Equal(new RunOwner("The correct fix", IsOpenAnswer: false), owner);
    }
}
