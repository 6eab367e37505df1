using Interview.Questions.Scripts;
using Interview.Questions.Scripts.Matching;

namespace Interview.Mocks.Tests;

/// <summary>How well the scripts of this repository understand questions.</summary>
public sealed class UnderstandingTests
{
    [Fact]
    [Trait("Category", "Slow")]
    public void Unseen_questions_are_understood_and_seldom_get_another_answer()
    {
        var outcomes = PlayedMock.ReadLines("unseen.tsv")
            .Skip(2)
            .Select(line => line.Split('\t'))
            .Select(row => new LabeledQuestion(0, row[0], row[1], row[2]).OutcomeOf(Script(row[0]).Understand(row[1])))
            .ToList();

        Assert.InRange(Share(MatcherOutcome.Right), 0.75, 1);
        Assert.InRange(Share(MatcherOutcome.Right) + Share(MatcherOutcome.Offered), 0.9, 1);
        Assert.InRange(Share(MatcherOutcome.Wrong), 0, 0.03);

        double Share(MatcherOutcome outcome) => (double)outcomes.Count(other => other == outcome) / outcomes.Count;
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_question_that_is_asked_as_the_mock_has_it_gets_its_own_answer() => Assert.Empty(
        from mock in PlayedMock.Bank.Mocks
        from asked in mock.Stages[0].Prompts.Index()
        where Script(mock.Slug).Understand(asked.Item.Question).Answers.All(intent => intent.Prompt != asked.Index)
        select $"{mock.Slug}: {asked.Item.Question}");

    [Theory]
    [InlineData("url-shortener", "whats the uptme target", "availability")]
    [InlineData("payments", "Is it ok to charge a customer twice and refund?", "duplicates")]
    [InlineData("url-shortener", "Can customers pick their own alias, and do links expire?", "alias+retention")]
    [InlineData("url-shortener", "1) how many users 2) do links expire", "users+retention")]
    [InlineData("url-shortener", "Do we need click analytics? How accurate?", "analytics")]
    [InlineData("url-shortener", "So: aliases, edits, and rough click counts. Did I miss anything?", "summary")]
    [InlineData("rate-limiter", "How much latency can the limiter add?", "latency")]
    public void A_message_gets_the_answer_to_each_of_its_questions(string mock, string message, string ids) =>
        Assert.Equal(ids, string.Join('+', Script(mock).Understand(message).Answers.Select(intent => intent.Id)));

    [Fact]
    public void Every_point_of_every_rubric_can_be_met() => Assert.Empty(
        from mock in PlayedMock.Bank.Mocks
        from point in Script(mock.Slug).Points
        where point is { Heard.Written: [], Numbers: [], Intents: [], Drills: null }
        select $"{mock.Slug}: {point.Text}");

    private static MockScript Script(string slug) =>
        PlayedMock.Bank.Scripts.GetScript(PlayedMock.Bank.Mocks.Single(mock => mock.Slug == slug));
}
