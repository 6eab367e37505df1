using Bunit;
using Interview.Architecture.Tests;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Feedback;
using Interview.Web.Study.Quizzes;
using Interview.Web.UnitTests.Shared;

namespace Interview.Web.UnitTests.Library.Answering;

public sealed class FeedbackTests : ReadPage
{
    [Theory]
    [InlineData(Samples.SingleChoice, "0", "Correct", "right")]
    [InlineData(Samples.SingleChoice, "1", "Not quite", "wrong")]
    [InlineData(Samples.MultipleChoice, "0", "Partly right (50%), which counts as a mistake", "part")]
    [InlineData(Samples.Numeric, "9.778 s", "Correct", "right")]
    [InlineData(Samples.TrueFalse, "true", "Not quite", "wrong")]
    public void The_verdict_is_said_in_words(string sample, string response, string text, string state)
    {
        var verdict = Show(Samples.Read(sample), response).Find(".verdict[data-state]");

        Assert.Equal((text, state), (verdict.TextContent, verdict.GetAttribute("data-state")));
    }

    [Theory]
    [InlineData("concurrency/break-lost-update", "1.lost-update.1.1.clients_2.ABAA", 1, "Correct")]
    [InlineData("concurrency/break-lost-update", "1.lost-update.1.1.clients_2.AAAA", 0, "Not quite")]
    [InlineData("messaging/drill-effect-outside", "1.duplicate-delivery.1.1.crash_after-step-2.", 1, "Correct")]
    [InlineData("concurrency/drill-guard-and-repeat", "1.last-item.2.1.stock_2~~style_lost-reply.AAAA", 1, "Correct")]
    [InlineData("concurrency/predict-three-doctors", "72", 1, "Correct")]
    [InlineData("concurrency/predict-three-increments", "6", 1, "Correct")]
    public void An_answer_from_before_a_scenario_was_corrected_keeps_its_grade(
        string id, string response, double points, string verdict)
    {
        var item = QuestionCardState.CreateItem(ShippedContent.Bank.Find(id)!)
            .WithAnswer(new GivenAnswer(1, response, points, Confidence: null, default), isSettled: true);

        var panel = Render<AnswerPanel>(it => it.Add(shown => shown.State, new(item)));

        Assert.Equal(verdict, panel.Find(".verdict[data-state]").TextContent);
    }

    [Fact]
    public void A_wrong_pick_has_its_misconception_with_the_rebuttal()
    {
        var tab = Show(Samples.Read(Samples.SingleChoice), "1").Find(".answer-reason[data-tabs='1']");

        Assert.Equal("Misconception: “sets can miss.”", tab.QuerySelector(".misconception")!.TextContent.Trim());
        Assert.Contains("they cannot", tab.QuerySelector(".remark")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_misconception_without_a_rebuttal_is_not_shown()
    {
        var remark = new Remark(RichText.Of("A"), "A row lock blocks readers", new RichText("", ""));

        Assert.Empty(Render<RemarkList>(list => list.Add(it => it.Remarks, [remark])).Markup.Trim());
    }

    [Fact]
    public void A_right_answer_has_no_misconception_and_still_its_reason()
    {
        var tab = Show(Samples.Read(Samples.SingleChoice), "0").Find(".answer-reason[data-tabs='0']");

        Assert.Empty(tab.QuerySelectorAll(".misconception"));
        Assert.Contains("share one", tab.QuerySelector(".why")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_wrong_number_is_answered_with_the_right_one() => Assert.Matches(
        @"Correct answer:\s+9\.778 s", Show(Samples.Read(Samples.Numeric), "12 s").Find(".right-answer").TextContent);

    [Fact]
    public void Showing_the_answer_names_it()
    {
        var feedback = Show(Samples.Read(Samples.Numeric));

        Assert.Equal("The correct answer", feedback.Find(".verdict").TextContent);
        Assert.Equal("9.778 s", feedback.Find(".right-answer").TextContent.Trim());
    }

    [Fact]
    public void Every_wrong_option_of_the_main_quiz_is_rebutted_and_any_run_shows_at_the_first_miss()
    {
        foreach (var question in ShippedContent.Bank.FindQuiz(MainQuiz.Slug)!.Questions.Cast<ChoiceQuestion>())
        {
            foreach (var (index, option) in question.Options.Index().Where(entry => !entry.Item.IsRight))
            {
                var card = new QuestionCardState(QuestionCardState.CreateItem(question).WithTry($"{index}", default));
                var opened = MarkedOption.ListAll(card).Single(marked => marked.IsDefault);

                var tab = new FeedbackTabs(card).ListAll().Single(tab => tab.Id == opened.Tab);

                Assert.Equal(option.Feedback, Assert.Single(tab.Remarks).Feedback);
                if (question.Run is { Options.IsEmpty: false })
                {
                    Assert.Equal($"{index}", tab.Run?.Response);
                }
            }
        }
    }

    [Fact]
    public void The_source_is_named_with_a_link_that_tells_it_nothing()
    {
        var source = Show(Samples.Read(Samples.MultipleChoice), "0").Find("cite");

        Assert.Equal(
            "D. K. Gifford, Weighted Voting for Replicated Data, SOSP 1979, section 2.",
            string.Join(' ', source.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .Replace(" ,", ",", StringComparison.Ordinal));
        Assert.Equal("noopener noreferrer", source.QuerySelector("a")!.GetAttribute("rel"));
    }

    [Fact]
    public void Confidence_has_three_levels_and_tells_which_one_is_picked()
    {
        Confidence? said = null;
        var input = Render<ConfidenceInput>(it => it
            .Add(shown => shown.Value, Confidence.Low)
            .Add(shown => shown.ValueChanged, level => said = level));

        var labels = input.FindAll("label").Select(label => label.TextContent.Trim());
        Assert.Equal(["1 · not sure", "2 · fairly sure", "3 · very sure"], labels);
        Assert.Equal([true, false, false], input.FindAll("input").Select(level => level.HasAttribute("checked")));

        input.FindAll("input")[2].Change(true);

        Assert.Equal(Confidence.High, said);
    }

    private IRenderedComponent<AnswerPanel> Show(Question question, params string[] tries)
    {
        var item = tries.Aggregate(
            QuestionCardState.CreateItem(question), (before, response) => before.WithTry(response, default));
        return Render<AnswerPanel>(it => it.Add(shown => shown.State, new(item with { IsSettled = true })));
    }
}
