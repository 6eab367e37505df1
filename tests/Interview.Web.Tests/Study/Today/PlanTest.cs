using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Data.Plans;
using Interview.Questions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

/// <summary>A learner without scripts who follows an interview plan.</summary>
[Collection(nameof(SharedAppWithClock))]
public abstract class PlanTest
{
    protected const string Plan = "/plans/interview";

    protected PlanTest(AppWithClock app)
    {
        app.ResetClock();
        App = app;
        Browser = app.CreateClient();
    }

    protected AppWithClock App { get; }

    protected HttpClient Browser { get; }

    protected static string Text(IElement? element) =>
        string.Join(' ', element!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    protected string In(int days) => App.Today.AddDays(days).ToString("O", CultureInfo.InvariantCulture);

    protected Task<IHtmlDocument> Home() => Browser.Page("/");

    /// <summary>Submits a form and returns the redirect URL.</summary>
    protected async Task<string> Send(string page, string form, params (string Name, string Value)[] fields)
    {
        using var answer = await Browser.Submit(page, form, fields);
        return answer.Headers.Location!.OriginalString;
    }

    private protected async Task<Student> Start(int days, params (string Name, string Value)[] more)
    {
        Assert.Equal("/", await Send(Plan, $"form[action='{Plan}/start']", [("date", In(days)), .. more]));
        return await Student.FindLatest(App);
    }

    /// <summary>Takes the round's topics out of the way, as if they had been checked off yesterday.</summary>
    private protected Task SkipRoundTopics(Student student)
    {
        var ticks = App.Services.GetRequiredService<QuestionBank>().Ranking.Where(entry => !entry.Rounds.IsEmpty)
            .Select(entry => $"Closed {In(-1)} {entry.Topic}");
        return App.Services.GetRequiredService<FollowedPlans>()
            .UpdateCompleted(student.User, [.. ticks], _ => false, TestContext.Current.CancellationToken);
    }

    /// <summary>Reads each new topic's guide, answers its question, and returns the page that follows.</summary>
    private protected async Task<string> Learn(Student student)
    {
        var page = await Open("NewTopics");
        while (page.StartsWith("/guides/", StringComparison.Ordinal))
        {
            page = await Next(page);
            await student.AnswerCard(page);
            page = await Next(page);
        }

        return page;
    }

    /// <summary>Opens an item of today's list; without a key, the next one.</summary>
    protected Task<string> Open(string item = "") => Send("/", "form[action='/today/open']", ("item", item));

    protected Task<string> Next(string page) => Send(page, "form[action='/today/next']");

    /// <summary>Returns today's items, each prefixed with its state.</summary>
    protected async Task<string[]> List() =>
    [
        .. (await Home()).QuerySelectorAll(".day li")
            .Select(item => $"{item.GetAttribute("data-state")}: {Text(item.Children[1])}"),
    ];

    /// <summary>Completes a spoken question, checking off the given rubric points.</summary>
    protected async Task<IHtmlDocument> Say(string page, params string[] points)
    {
        using var answer = await Browser.Submit(
            page,
            "main form",
            [("answer", "My words."), ("compared", "yes"), .. points.Select(point => ("points", point))]);
        return await answer.Page();
    }
}
