using System.Globalization;
using Interview.Questions;
using Interview.Web.Study.Reminders;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Plays random histories, and checks every page after each step. Set FUZZ_SEED for other histories.</summary>
[Trait("Category", "Slow")]
public sealed class PageAgreementTests(MailingApp app, ITestOutputHelper output) : IClassFixture<MailingApp>
{
    private const int StudyDays = 5;

    private readonly LearnerModel _model = new();

    private static int Seed => int.Parse(Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1", provider: null);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, InlineData(null), InlineData(12), InlineData(30)]
    public async Task All_pages_agree_on_standings_mistakes_returns_and_what_is_done(int? daysToInterview)
    {
        var random = new Random((Seed * 100) + (daysToInterview ?? 0));
        var (member, email) = await app.Register();
        await SetUp(member.Browser, daysToInterview);
        var learner = new RandomLearner(app, member.Browser, member.Id, random, _model);
        var bank = app.Services.GetRequiredService<QuestionBank>();
        var pages = new PageAssertions(member.Browser, bank, _model) { HasPlan = daysToInterview is not null };
        Func<Task>[] steps =
            [.. learner.FreeSteps, .. Enumerable.Repeat(learner.FollowList, daysToInterview is null ? 0 : 2)];

        for (var day = 1; day <= StudyDays; day++)
        {
            var morning = await LoadDay();
            _model.MorningList = morning.List;
            await CheckReminder(email, morning.DueQuestions.Count);
            foreach (var step in steps)
            {
                await step();
                output.WriteLine($"Day {day}, {step.Method.Name}: {_model.Correct.Count()} correct, "
                    + string.Join(", ", _model.Topics.Values.CountBy(topic => topic.Standing, StringComparer.Ordinal)));
                await pages.CheckAll(await LoadDay());
            }

            random.Shuffle(steps);
            app.Pass(days: random.Next(1, 3));
        }

        async Task<DailyPlan> LoadDay() =>
            (await app.Services.GetRequiredService<DayReader>().Load(member.Id, Cancel))!;
    }

    private async Task SetUp(HttpClient browser, int? daysToInterview)
    {
        using var saved = await browser.Submit("/settings", "main form", ("emails", "on"), ("zone", "UTC"));
        if (daysToInterview is { } days)
        {
            var date = app.Today.AddDays(days).ToString("O", CultureInfo.InvariantCulture);
            using var started = await browser.Submit(
                "/plans/interview", ".interview-form", ("date", date), ("minutes", "120"));
        }
    }

    private async Task CheckReminder(string address, int count)
    {
        await ActivatorUtilities.CreateInstance<ReviewEmailSender>(app.Services)
            .SendDue(app.Services.GetRequiredService<DayCache>(), Cancel);

        var reminder = (await app.Emails()).SingleOrDefault(email => email.Address == address);
        Assert.Equal($"{count}", reminder?.Subject.Split(' ')[0] ?? "0");
    }
}
