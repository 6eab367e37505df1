using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class ItemPageTests(SmallApp app)
{
    private const string Checked = """
        ---
        title: Two of three
        kind: true-false
        topic: replication/quorum
        level: 2
        check:
          scenario: quorum
          with: { n: 3, w: 2, r: 2 }
          expect: { overlap: 1 }
        answer: true
        ---

        Both quorums share a replica.

        """;

    private TeamQuestionValidator Lint => app.Services.GetRequiredService<TeamQuestionValidator>();

    [Theory]
    [InlineData("")]
    [InlineData("/edit")]
    public async Task A_questions_URLs_show_it_in_the_pane(string suffix)
    {
        var author = await Member.Register(app);
        var team = await author.CreatesTeam();
        var (question, _) = await author.Writes(team, Checked);

        var page = await author.Browser.Page($"{team}/items/{TeamQuestionIds.ToSlug(question!.Id)}{suffix}");

        Assert.Equal("Two of three", page.QuerySelector(".question-pane h2")!.TextContent);
    }

    [Fact]
    public async Task Without_approval_a_question_that_fails_its_check_is_not_saved()
    {
        var author = await Member.Register(app);
        var text = Checked.Replace("overlap: 1", "overlap: 2", StringComparison.Ordinal);

        var refused = await author.Writes(await author.CreatesTeam(), text);

        Assert.Equal((null, "You expect “overlap” to be 2, but it's 1."), refused);
    }

    [Fact]
    public async Task The_list_of_questions_has_pages_and_a_search()
    {
        var author = await Member.Register(app);
        var team = await author.CreatesTeam();
        var list = $"{team}/items";
        for (var number = 100; number <= 120; number++)
        {
            await author.Writes(team, $"Q{number}\n- [x] A\n- [ ] B");
        }

        Assert.Single((await author.Browser.Page($"{list}?page=2")).QuerySelectorAll("tbody summary"));
        var found = (await author.Browser.Page($"{list}?q=q107")).QuerySelectorAll("tbody summary");
        Assert.Equal("Q107", Assert.Single(found).TextContent);
    }

    [Theory]
    [InlineData("overlap: 1", "Confirmed: “overlap” is 1.", true)]
    [InlineData("overlap: 2", "You expect “overlap” to be 2, but it's 1.", false)]
    [InlineData("luck: 2", "The simulation doesn't compute “luck”.", false)]
    public void A_check_is_proved_while_one_writes(string expected, string says, bool holds)
    {
        var text = Checked.Replace("overlap: 1", expected, StringComparison.Ordinal);

        var read = Lint.Validate($"{OwnQuestions.SubjectSlug}/{Guid.NewGuid():n}", text);

        Assert.Null(read.Problem);
        Assert.Equal(new TeamQuestionClaim(says, holds), Assert.Single(read.Claims));
    }

    [Fact]
    public void Each_example_is_a_question_whose_answer_holds()
    {
        var examples = TeamQuestionExamples.List(app.Services.GetRequiredService<QuestionBank>());

        Assert.True(examples.Length > 1);
        Assert.All(examples, example =>
        {
            var read = Lint.Validate($"{OwnQuestions.SubjectSlug}/{Guid.NewGuid():n}", example.Text);
            Assert.NotNull(read.Question);
            Assert.All(read.Claims, claim => Assert.True(claim.Holds, claim.Text));
        });
    }

    [Fact]
    public void A_drill_is_solved_while_one_writes()
    {
        var read = Read(DrillSamples.File(DrillSamples.Schedule));

        Assert.Null(read.Problem);
        Assert.Equal(
            new TeamQuestionClaim("Confirmed: the simulator can grade this drill.", Holds: true),
            Assert.Single(read.Claims));
    }

    [Fact]
    public void Numbers_that_vary_are_all_tried_while_one_writes()
    {
        var read = Read(Varied("5..12"));

        Assert.Equal(
            new TeamQuestionClaim("Candidates get one of 8 variants.", Holds: true), Assert.Single(read.Claims));
        Assert.Contains(
            "Only 4 combinations of the values make a question; 8 are needed.",
            Assert.Single(Read(Varied("5..8")).Claims).Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void What_would_keep_the_simulator_busy_for_long_is_refused_with_what_to_do()
    {
        var drill = DrillSamples.File($"{DrillSamples.Schedule}\nvary: {{ n: 1..13 }}", "What happens to {n} orders?");

        Assert.Equal(
            "The values make 101 combinations. Vary them so that there are at most 100.",
            Read(Varied("5..105")).Problem);
        Assert.Equal(
            "The values make 13 combinations, and the simulator has to solve the drill for each. "
            + "Vary them so that there are at most 12.",
            Read(drill).Problem);
    }

    [Fact]
    public void A_fault_has_the_line_that_its_author_sees()
    {
        var text = Checked.Replace("level: 2", "level: 9", StringComparison.Ordinal);

        var read = Lint.Validate($"{OwnQuestions.SubjectSlug}/{Guid.NewGuid():n}", text);

        Assert.Null(read.Question);
        Assert.StartsWith("Line 5: ", read.Problem, StringComparison.Ordinal);
    }

    private static string Varied(string values) =>
        TeamApp.Majority.Replace("[5, 7, 9, 1234567]", values, StringComparison.Ordinal);

    /// <summary>Reads the text of a file of the bank.</summary>
    private TeamQuestionValidationResult Read(string file) =>
        Lint.Validate($"{OwnQuestions.SubjectSlug}/{Guid.NewGuid():n}", TeamQuestionText.WithoutId(file));
}
