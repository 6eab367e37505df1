using Interview.Data;
using Interview.Data.Operating;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Tests.Partners;
using Interview.EndToEnd.Tests.Accounts;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.Formats;

/// <summary>
/// Fills a database by using the app. If the variable DATA_FORMAT is set to a number, the database is kept as that data
/// format for the tests of Interview.Data: src/docs/data-formats.md says when and how.
/// </summary>
public sealed class DataFormatTests(Chromium chromium, ProviderTests.ConnectedApp app)
    : BrowserTest(chromium, app), IClassFixture<ProviderTests.ConnectedApp>
{
    [Fact]
    public async Task Using_every_feature_fills_every_table()
    {
        await Explain();
        await ComeWithoutAccount();
        var ada = await CreateVisitor("localhost");
        var shown = await new Ada(ada, App).UseAll();

        // Stop the app, or it would send the emails that should stay queued.
        await Task.WhenAll(Page.CloseAsync(), ada.Page.CloseAsync());
        await App.Stop();
        await UseServices();

        // The app no longer writes to these tables.
        Assert.Equal(
            ["candidate_interviews", "short_interviews"],
            App.Database.EmptyTables().Order(StringComparer.Ordinal));
        if (Environment.GetEnvironmentVariable("DATA_FORMAT") is { Length: > 0 } format)
        {
            var file = Path.Combine(Repository.Formats, format);
            App.Database.CopyTo($"{file}.sqlite");
            shown.Write($"{file}.json");
        }
    }

    /// <summary>A visitor makes a decision that works and answers the pushback, and makes one that breaks.</summary>
    private async Task Explain()
    {
        await Decide(write: 4, read: 2);
        await Page.GetByLabel("Your words").FillAsync("Write to four, and read from two.");
        await new QuizPage(Page).Press("See a strong answer");
        await Expect(Page.Locator(".answer-comparison")).ToBeVisibleAsync();

        await Decide(write: 2, read: 2);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("That breaks.");
    }

    private async Task Decide(int write, int read)
    {
        await Page.GotoAsync("/explain/replication/quorum");
        await Page.Locator("[name=control-0]").Nth(write - 1).CheckAsync();
        await Page.Locator("[name=control-1]").Nth(read - 1).CheckAsync();
        await new QuizPage(Page).Press("Run it");
    }

    /// <summary>A visitor answers a question on its own page, and starts and stops a study plan.</summary>
    private async Task ComeWithoutAccount()
    {
        var question = Repository.MainQuiz.Questions[0];
        await Page.GotoAsync($"/questions/{question.Id}");
        await new QuizPage(Page).FillIn(question, isRight: true);
        await Page.Locator(".question-actions .primary").ClickAsync();
        await Expect(Page.Locator(".answer-panel")).ToBeVisibleAsync();
        await Page.GotoAsync("/plans/four-weeks");
        await Page.GetByText("Make my plan").ClickAsync();

        // The home page hides its link to the plan on the preset's days off.
        await Expect(Page.Locator(".when a")).ToBeAttachedAsync();
        await Page.GotoAsync("/plans/interview");
        await Page.GetByText("Stop this plan").ClickAsync();
        await Expect(Page.GetByText("Make my plan")).ToBeVisibleAsync();
    }

    /// <summary>Runs the daily jobs, and the features that other tests cover in the browser.</summary>
    private async Task UseServices()
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddSingleton(new PartnerOptions(PartnerScope.Everyone))
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
            .BuildServiceProvider();
        await new Company(services).UseAll();
        var partners = new QuickMatch(services);
        var learner = await partners.Account();
        await partners.PlaySession(learner, await partners.Account());
        await services.GetRequiredService<ChosenModels>().Connect(learner, new("https://ai.example/v1"), "a-key");
        await services.GetRequiredService<SiteStates>()
            .Report(Guid.NewGuid(), "node-1:8080", "{}", TestContext.Current.CancellationToken);
        await services.GetRequiredService<Announcements>().Set(
            new("We upgrade at 6 p.m.", DateTimeOffset.UtcNow.AddDays(1)), TestContext.Current.CancellationToken);
    }
}
