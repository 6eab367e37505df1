using Interview.Mocks.Sessions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Search;
using Interview.Web.Study.Offline;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Questions;

/// <summary>Where the exercises of the app's own bank appear, and where they don't.</summary>
public sealed class ExerciseLinkTests(AppWithClock app) : PlanTest(app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_list_the_search_the_guide_and_the_scenario_lead_to_its_page()
    {
        App.Services.GetRequiredService<BankSearch>().Build();
        var exercise = Bank.Exercises.First(exercise => Bank.Guides.Any(guide => guide.Topic == exercise.Topic)
            && Bank.Scenarios.Any(scenario => scenario.Topics.Contains(exercise.Topic)));
        string[] pages =
        [
            $"/questions?kind=code&topic={exercise.Topic}",
            $"/search?q={Uri.EscapeDataString(exercise.Title)}",
            $"/guides/{exercise.Topic}",
            .. Bank.Scenarios.Where(scenario => scenario.Topics.Contains(exercise.Topic))
                .Select(scenario => $"/scenarios/{scenario.Slug}"),
        ];

        foreach (var page in pages)
        {
            Assert.True((await Browser.Page(page)).QuerySelector($"a[href='/code/{exercise.Name}']") is not null, page);
        }

        using var moved = await Browser.GetAsync(new Uri($"/questions/{exercise.Id}", UriKind.Relative), Cancel);
        Assert.EndsWith($"/code/{exercise.Name}", moved.Headers.Location!.OriginalString, StringComparison.Ordinal);
    }

    [Fact]
    public void Exams_practice_reviews_and_offline_packs_never_draw_one()
    {
        var syllabus = App.Services.GetRequiredService<BankSyllabus>();
        var topics = Bank.Exercises.Select(exercise => exercise.Topic);
        var exam = ExamGenerator.Draw(
            Bank, topics, InterviewLevel.Senior, id => Bank.Find(id) is CodeQuestion ? 0 : 9, seed: 1);

        Assert.NotEmpty(Bank.Exercises);
        Assert.Empty(exam.OfType<CodeQuestion>());
        Assert.Empty(App.Services.GetRequiredService<QuestionPicker>().Questions.OfType<CodeQuestion>());
        Assert.Empty(OfflineQuestions.Choose(day: null, syllabus, Bank).OfType<CodeQuestion>());
        Assert.All(Bank.Exercises, exercise => Assert.Null(syllabus.WithOwnQuestions([]).TopicOf(exercise.Id)));
    }

    [Fact]
    public async Task Code_that_holds_is_checked_off_today_and_shows_on_Progress()
    {
        var student = await Start(days: 10);
        await SkipRoundTopics(student);
        var page = await Open("Code");
        var exercise = Bank.FindExercise(page.Split('/')[^1])!;

        await student.Solve(page);

        Assert.Equal($"Write the code: {exercise.Title} Done", (await Home()).Read(".day [data-done]"));
        var progress = await Browser.Page("/progress");
        Assert.Equal("Solved", Text(progress.QuerySelector($".score-row[href='/code/{exercise.Name}'] .figure")));
    }
}
