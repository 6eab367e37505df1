using Interview.Questions.Checking;
using Interview.Questions.Kinds.Open;

namespace Interview.Questions.Tests;

public sealed class MockTests : IDisposable
{
    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_mock_interview_has_its_stages_with_what_is_asked_and_answered()
    {
        var mock = Assert.Single(Load(Samples.Mock).Mocks);

        Assert.Equal(25, mock.Minutes);
        Assert.Equal(["Clarify", "Answer", "Follow-ups", "What if"], mock.Stages.Select(stage => stage.Name));
        Assert.All(mock.Stages, stage => Assert.Single(stage.Rubric));
        Assert.Equal("Three of them.", mock.Stages[0].Prompts[0].Answer!.Plain);
        Assert.IsType<FlowPart>(Assert.Single(mock.Stages[1].Text));
        var followUp = Assert.Single(mock.Stages[2].Prompts);
        Assert.Equal("\"Why not wait for all three?\"", followUp.Question);
        Assert.Equal(["Mid-level", "Senior", "Staff"], followUp.Levels.Select(level => level.Level));
        Assert.Equal("Says that it's slow.", followUp.Levels[0].Answer.Plain);
        Assert.Equal(("It would be safe.", "Most wait for two."), (followUp.Answer!.Plain, followUp.More!.Plain));
        Assert.True(mock.Runs("quorum"));
        Assert.False(mock.Runs("ring"));
    }

    [Fact]
    public void A_drill_has_its_run_and_the_facts_behind_a_figure_stay_out_of_the_page()
    {
        var drill = Assert.Single(Load(Samples.Mock).Mocks[0].Stages[3].Prompts);

        Assert.Equal("quorum", drill.Run);
        Assert.Equal("The read can miss the write.", drill.Answer!.Plain);
        Assert.Contains("href=\"/scenarios/quorum?w=2&amp;r=2\"", drill.More!.Html, StringComparison.Ordinal);
        Assert.DoesNotContain("overlap", drill.More.Html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("overlap=0", "overlap=2", "quorum: overlap is 0, not 2.")]
    [InlineData("overlap=1", "overlap=2", "quorum?w=2&r=2: overlap is 1, not 2.")]
    [InlineData("works=both", "weather=fine", "quorum?w=2&r=2: weather is unknown, not fine.")]
    public void A_figure_that_is_not_the_runs_is_a_fault(string good, string bad, string problem)
    {
        var bank = Load(Samples.Mock.Replace(good, bad, StringComparison.Ordinal));

        Assert.Empty(bank.Faults);
        Assert.Equal(problem, Assert.Single(AnswerProof.Lint(bank)).Problem);
    }

    [Theory]
    [InlineData("kind: round", "kind: chat", "There is no mock interview of the kind \"chat\".")]
    [InlineData("kind: round", "kind: design", "The heading \"Sizing\" is missing.")]
    [InlineData("## Sources", "## Books", "The heading \"Sources\" is missing.")]
    [InlineData("  > Three of them.", "", "This question has no answer.")]
    [InlineData("```flow", "```text", "There is no picture under \"Answer\".")]
    [InlineData("**Staff:**", "**Boss:**", "does not say what each level answers.")]
    [InlineData("`fact: overlap=0`", "", "Nothing proves what happens")]
    [InlineData("`quorum`", "`quorum ?w=2`", "Nothing proves what happens")]
    [InlineData("`quorum`", "`quorum?w=9`", "does not work: ")]
    [InlineData("/scenarios/quorum?w=2", "/scenarios/quorum?w=9", "does not work: ")]
    [InlineData("- Follow-ups", "- Follow-up", "The rubric has no points for the stage \"Follow-ups\".")]
    [InlineData("[replication/quorum]", "[replication/none]", "The topic \"replication/none\" is unknown.")]
    public void A_fault_of_a_mock_interview_is_named(string good, string bad, string problem)
    {
        Assert.Contains(good, Samples.Mock, StringComparison.Ordinal);

        Assert.Contains(
            Load(Samples.Mock.Replace(good, bad, StringComparison.Ordinal)).Faults,
            fault => fault.File == "mocks/lost-read.md" && fault.Problem.Contains(problem, StringComparison.Ordinal));
    }

    [Fact]
    public void A_stage_with_a_rubric_can_be_answered_in_writing_and_read_again_from_its_own_text()
    {
        const string Points = "  - Weighs speed.\n  - Weighs safety.\n  - Names a quorum.";
        var bank = Load(Samples.Mock.Replace("  - Weighs speed.", Points, StringComparison.Ordinal));

        var question = Assert.IsType<OpenQuestion>(Assert.Single(bank.MockQuestions));

        Assert.Equal(
            ("mocks/lost-read-follow-ups", "Follow-ups: Walk me through a lost read"), (question.Id, question.Title));
        Assert.Equal(
            ["Weighs speed.", "Weighs safety.", "Names a quorum."], question.Rubric.Select(point => point.Text.Plain));
        Assert.Contains("Three of them.", question.Prompt.Plain, StringComparison.Ordinal);
        Assert.Contains("Why not wait for all three?", question.Prompt.Plain, StringComparison.Ordinal);
        Assert.DoesNotContain("Most wait for two.", question.Prompt.Plain, StringComparison.Ordinal);
        Assert.Contains("Most wait for two.", question.ModelAnswer.Plain, StringComparison.Ordinal);
        Assert.Null(bank.Find(question.Id));
        Assert.Equal(question, bank.Restore(question.Id, question.Source));
    }

    [Fact]
    public void Two_points_are_a_rubric_for_a_stage()
    {
        const string Points = "  - Weighs speed.\n  - Weighs safety.";
        var bank = Load(Samples.Mock.Replace("  - Weighs speed.", Points, StringComparison.Ordinal));

        var question = Assert.IsType<OpenQuestion>(Assert.Single(bank.MockQuestions));

        Assert.Equal(["Weighs speed.", "Weighs safety."], question.Rubric.Select(point => point.Text.Plain));
        Assert.Equal(question, bank.Restore(question.Id, question.Source));
    }

    private QuestionBank Load(string mock) => _folder.Write("mocks/lost-read.md", mock).Load();
}
