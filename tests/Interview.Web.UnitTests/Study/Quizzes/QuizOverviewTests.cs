using Bunit;
using Interview.Data.Sessions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.UnitTests.Study.Quizzes;

public sealed class QuizOverviewTests : BunitContext
{
    [Fact]
    public void In_practice_each_answered_question_says_how_it_went()
    {
        var overview = Show(Sessions.Of(QuizMode.Practice, 1, 0.5, 0, null));

        Assert.Equal(["correct", "missed", "missed", "unanswered"], States(overview));
        Assert.Contains("1 unanswered", overview.Markup, StringComparison.Ordinal);
        Assert.Equal(
            [
                "Question 1, correct",
                "Question 2, missed",
                "Question 3, missed",
                "Question 4, unanswered",
            ],
            overview.FindAll(".quiz-cells button").Select(button => button.GetAttribute("aria-label")));
    }

    [Fact]
    public void In_an_exam_it_says_only_that_there_is_an_answer()
    {
        var overview = Show(Sessions.Of(QuizMode.Exam, 1, 0.5, 0, null));

        Assert.Equal(["answered", "answered", "answered", "unanswered"], States(overview));
        Assert.DoesNotMatch("correct|missed", overview.Markup);
    }

    [Fact]
    public void In_an_exam_flags_show_whether_answered_or_not()
    {
        var session = Sessions.Of(QuizMode.Exam, 0, null);
        var overview = Show(session with { Items = [.. session.Items.Select(item => item with { IsFlagged = true })] });

        Assert.Equal(
            ["Question 1, answered, flagged", "Question 2, unanswered, flagged"],
            overview.FindAll(".quiz-cells button").Select(button => button.GetAttribute("aria-label")));
    }

    [Fact]
    public void In_practice_one_can_go_to_what_is_answered_and_to_the_next_that_is_not()
    {
        var gone = new List<int>();
        var overview = Show(Sessions.Of(QuizMode.Practice, 1, null, null, null), gone.Add);

        Assert.Equal(["1", "2"], ListEnabled(overview));

        overview.FindAll("button")[1].Click();

        Assert.Equal([1], gone);
    }

    [Fact]
    public void A_question_whose_answer_was_shown_is_wrong_and_no_longer_open()
    {
        var session = Sessions.Of(QuizMode.Practice, null, null, null);
        var shown = session.Items[0] with { IsSettled = true };

        var overview = Show(session with { Items = session.Items.SetItem(0, shown) });

        Assert.Equal(["missed", "unanswered", "unanswered"], States(overview));
        Assert.Equal(["1", "2"], ListEnabled(overview));
    }

    [Fact]
    public void In_an_exam_one_can_go_anywhere() =>
        Assert.Equal(["1", "2", "3"], ListEnabled(Show(Sessions.Of(QuizMode.Exam, null, null, null))));

    [Theory, InlineData(null, "Keep going"), InlineData(0.0, "Submit")]
    public void Submit_is_the_main_button_only_once_everything_is_answered(double? last, string button) =>
        Assert.Equal(button, Show(Sessions.Of(QuizMode.Exam, 1, last)).Find(".primary").TextContent);

    [Fact]
    public void Where_the_learner_is_is_marked_for_screen_readers()
    {
        var overview = Show(Sessions.Of(QuizMode.Exam, null, null));

        Assert.Equal("1", Assert.Single(overview.FindAll("[aria-current=step]")).TextContent.Trim());
    }

    /// <summary>The overview only reads, so its run needs no database.</summary>
    private IRenderedComponent<QuizOverview> Show(Session session, Action<int>? go = null) =>
        Render<QuizOverview>(overview => overview
            .Add(it => it.Run, new QuizRun(null!, null!, null!, TimeProvider.System, Guid.Empty, session))
            .Add(it => it.Go, go ?? (_ => { })));

    private static IEnumerable<string> ListEnabled(IRenderedComponent<QuizOverview> overview) =>
        overview.FindAll(".quiz-cells button:enabled").Select(button => button.TextContent.Trim());

    private static IEnumerable<string?> States(IRenderedComponent<QuizOverview> overview) =>
        overview.FindAll("[data-state]").Select(place => place.GetAttribute("data-state"));
}
