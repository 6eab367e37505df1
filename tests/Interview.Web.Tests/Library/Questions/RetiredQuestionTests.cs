using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Today;
using Interview.Web.Study.Topics;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Questions;

[Collection(nameof(SharedApp))]
public sealed class RetiredQuestionTests(App app)
{
    private const string Id = "concurrency/redlock-validity";
    private const string Topic = "concurrency/redlock";
    private const string Link = $"main a[href^='/questions/{Id}']";

    private readonly HttpClient _browser = app.CreateClient();

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Theory, InlineData($"/questions?topic={Topic}"), InlineData($"/guides/{Topic}")]
    public async Task It_is_not_listed(string url)
    {
        var page = await _browser.Page(url);

        Assert.NotNull(page.QuerySelector("main a[href^='/questions/concurrency/redlock-restart']"));
        Assert.Null(page.QuerySelector(Link));
    }

    [Fact]
    public void It_is_not_asked_but_an_answer_still_counts_for_its_topic()
    {
        var syllabus = new BankSyllabus(Bank, new TopicCatalog(Bank)).WithOwnQuestions([]);

        Assert.DoesNotContain(Bank.Find(Id), app.Services.GetRequiredService<QuestionPicker>().Questions);
        Assert.DoesNotContain(syllabus.FindTopic(Topic)!.Questions, question => question.Id == Id);
        Assert.Equal(Topic, syllabus.TopicOf(Id));
    }

    [Fact]
    public async Task Its_page_and_its_notes_keep_working()
    {
        Assert.Equal("Correct", (await _browser.Answer(Id, ("answer", "7.568"))).ReadVerdict());

        using var saved = await _browser.Submit($"/bookmarks/note/question/{Id}", "main form", ("note", "Drift"));

        Assert.NotNull((await _browser.Page("/bookmarks?show=notes")).QuerySelector(Link));
    }

    [Fact]
    public async Task A_set_can_name_it_but_does_not_draw_it()
    {
        var team = await HiringTeam.Create(app.Services, HiringTeam.Terms, Id);

        Assert.NotEqual(Guid.Empty, team.Assessment);
        Assert.False(new DrawnPart(Count: 1, Topic, From: 1, To: 5).Matches(Bank.Find(Id)!));
    }

    [Fact]
    public void No_quiz_preset_or_lookup_names_one()
    {
        var named = Bank.Quizzes.SelectMany(quiz => quiz.Questions, (_, question) => question.Id)
            .Concat(Bank.Plans.SelectMany(plan => plan.Days).SelectMany(day => day.Answer))
            .Concat(Bank.Lookups.SelectMany(lookup => lookup.Questions));

        Assert.DoesNotContain(named, id => Bank.Find(id) is { IsRetired: true });
    }
}
