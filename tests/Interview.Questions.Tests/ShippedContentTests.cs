using Interview.Architecture.Tests;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;

namespace Interview.Questions.Tests;

/// <summary>Checks the shipped content against rules that are stricter than lint's.</summary>
public class ShippedContentTests
{
    private static readonly QuestionBank Bank = OwnBank.Bank;

    private static readonly Quiz Quiz = Bank.FindQuiz("distributed-systems-30")!;

    [Theory]
    [InlineData("transactions/in-doubt-one-crash", "C receives the vote from P1")]
    [InlineData("concurrency/break-lost-update", "read counter -> v")]
    [InlineData("concurrency/drill-three-parcels", "read qty -> seen")]
    public void A_drill_uses_the_terms_of_its_scenario_but_keeps_code(string id, string expected) =>
        Assert.Contains(expected, Bank.Find(id)!.RightAnswer.Plain, StringComparison.Ordinal);

    [Fact]
    public void Every_spoken_question_has_a_short_checklist() => Assert.All(Bank.Mocks, mock =>
    {
        var script = Bank.Scripts.GetScript(mock);
        var designPoints = script.Points.Where(point => point.Stage == mock.Stages.Length - 3);

        var lists = designPoints.Select(point => point.Checks).Concat(script.Dives.Select(dive => dive.Checks));

        Assert.All(script.ApiChecks.IsEmpty ? lists : lists.Append(script.ApiChecks), checks =>
        {
            Assert.InRange(checks.Length, 2, 3);
            Assert.All(checks, check => Assert.InRange(check.Split(' ').Length, 3, 16));
        });
        Assert.All(script.Dives, dive => Assert.NotNull(dive.EasierAnswer));
    });

    /// <summary>An empty response is reserved for a user who revealed the answer.</summary>
    [Fact]
    public void No_question_takes_an_empty_answer() =>
        Assert.Empty(
            Bank.Questions.Where(question => question.Read("").Problem is null).Select(question => question.Id));

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public void The_content_has_no_fault_and_the_simulator_confirms_every_claim() =>
        Repository.AssertNone(AnswerProof.Lint(Bank).Select(fault => fault.ToString()));

    [Fact]
    public void Every_topic_has_a_guide_and_two_questions_and_every_subject_five_kinds() =>
        Repository.AssertNone(Coverage.Of(Bank).SelectMany(subject => subject.Gaps));

    [Fact]
    public void Every_stage_of_a_mock_interview_can_be_asked_in_a_question_set() =>
        Assert.Equal(Bank.Mocks.Sum(mock => mock.Stages.Length), Bank.MockQuestions.Length);

    [Fact]
    public void The_quiz_has_thirty_questions_in_four_sections()
    {
        Assert.Equal(
            [("A", 8), ("B", 7), ("C", 8), ("D", 7)],
            Quiz.Sections.Select(section => (section.Name, section.Questions.Length)));
        Assert.Equal(TimeSpan.FromMinutes(30), Quiz.TimeLimit);
    }

    [Fact]
    public void The_length_of_an_option_gives_nothing_away_in_the_quiz()
    {
        var choices = Quiz.Questions.OfType<ChoiceQuestion>().ToArray();

        Assert.InRange(choices.Count(question => RightOneIs(question, Enumerable.Max)), 0, 8);
        Assert.InRange(choices.Count(question => RightOneIs(question, Enumerable.Min)), 6, choices.Length);
    }

    [Fact]
    public void Every_wrong_option_of_the_quiz_names_its_misconception_and_repairs_it() =>
        Repository.AssertNone(
            from question in Quiz.Questions.OfType<ChoiceQuestion>()
            from option in question.Options
            where !option.IsRight && (option.Misconception is null || option.Feedback is null)
            select $"{question.Id}: {option.Text.Plain}");

    private static bool RightOneIs(ChoiceQuestion question, Func<IEnumerable<int>, int> extreme)
    {
        var lengths = question.Options.Select(option => option.Text.Plain.Length).ToArray();
        var most = extreme(lengths);
        return lengths.Count(length => length == most) == 1
            && question.Options.Single(option => option.IsRight).Text.Plain.Length == most;
    }
}
