using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Study.Results;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>
/// What a result says, with questions of this repository: <c>c+</c> is a right answer on consensus, <c>r-</c> a wrong
/// one on replication, <c>l?</c> an open question on load.
/// </summary>
public sealed class ResultVerdictTests
{
    private static readonly QuestionBank Bank = Hosting.App.WholeBank.Value;

    [Theory]
    [InlineData("c+ c+ c+", "3 of 3", "")]
    [InlineData("c- c- r+", "1 of 3", "")]
    [InlineData(
        "c- c- c- c+ r+ r- l- t+ t+ t+", "5 of 10",
        "Consensus cost you the most: 3 of the 5 points you lost. Transactions: all correct.")]
    [InlineData(
        "c- c- c- r- r- l- t- o- m- f+", "1 of 10",
        "Consensus and replication cost you the most: 5 of the 9 points you lost.")]
    [InlineData("c- r- l- t- o- m- f- s+ c+ r+", "3 of 10", "")]
    [InlineData("c+ c+ c+ c? r-", "3 of 5", "")]
    [InlineData("c? r?", "0 of 2", "")]
    public void A_result_claims_what_its_answers_bear_out(string answers, string headline, string basis)
    {
        var verdict = ResultVerdict.Compute(Session(answers), Bank);

        Assert.Equal((headline, basis), (verdict.Headline, verdict.Basis));
    }

    [Fact]
    public void What_cost_the_most_comes_first_with_the_topics_that_were_missed()
    {
        var costly = ResultVerdict.Compute(Session("r- c- c- l+"), Bank).Weakest;

        Assert.Equal(["consensus", "replication"], costly.Select(module => module.Module.Slug));
        Assert.All(costly[0].MissedTopics, topic => Assert.Equal("consensus", topic.Module.Slug));
    }

    [Fact]
    public void A_module_with_one_miss_in_twenty_is_no_place_to_start() => Assert.Empty(
        ResultVerdict.Compute(Session(string.Join(' ', Enumerable.Repeat("c+", 19).Append("c-"))), Bank).Weakest);

    private static double? ScoreOf(string answer) => answer[1] switch { '+' => 1, '-' => 0, _ => null };

    private static Session Session(string answers) => Sessions.Of(QuizMode.Exam, 1) with
    {
        Items =
        [
            .. answers.Split(' ').Index().Select(answer => Sessions.Item(answer.Index, ScoreOf(answer.Item)) with
            {
                Question = Bank.Questions.First(question => question.Topic.StartsWith(
                    answer.Item[0] switch
                    {
                        'c' => "consensus/",
                        'r' => "replication/",
                        'l' => "load/",
                        't' => "transactions/",
                        'o' => "ordering/",
                        'm' => "messaging/",
                        'f' => "failures/",
                        _ => "storage/",
                    },
                    StringComparison.Ordinal)),
            }),
        ],
    };
}
