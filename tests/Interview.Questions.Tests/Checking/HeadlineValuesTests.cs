using Interview.Questions.Checking;

namespace Interview.Questions.Tests.Checking;

/// <summary>Each case falsifies one thing in a shipped question.</summary>
public sealed class HeadlineValuesTests
{
    private const string Bookings = "replication/bookings-on-a-cut-off-leader";
    private const string Missing = "The headline doesn't show the answer.";

    [Theory]
    [InlineData(Bookings, "answer: 4100", "answer: 999", "The key says")]
    [InlineData(Bookings, "lacks {lost}", "lost {copies}", Missing)]
    [InlineData(Bookings, "{lost}", "{lost / 2}", Missing)]
    [InlineData("consensus/drill-votes-for-s5", "{s5_votes}", "{s5_votes + 1}", Missing)]
    [InlineData("failures/five-node-election", "[x] 3 votes", "[x] 4 votes", "The key says")]
    public void Lint_fails_if_the_key_or_the_headline_is_not_the_runs(
        string id, string good, string bad, string problem)
    {
        var source = OwnBank.Bank.Find(id)!.Source;

        var question = OwnBank.Bank.Restore(id, source.Replace(good, bad, StringComparison.Ordinal));

        Assert.StartsWith(problem, Assert.Single(AnswerProof.Lint(question)).Problem, StringComparison.Ordinal);
    }
}
