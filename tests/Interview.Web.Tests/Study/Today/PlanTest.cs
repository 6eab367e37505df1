using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Data.Plans;
using Interview.Questions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

/// <summary>A learner without scripts who follows an interview plan.</summary>
[Collection(nameof(SharedAppWithClock))]
public abstract class PlanTest
{
    protected const string Plan = "/plans/interview";
    protected const string Summary = "/today/summary";

    protected PlanTest(AppWithClock app)
    {
        app.ResetClock();
        App = app;
        Browser = app.CreateClient();
    }

    protected AppWithClock App { get; }

    protected HttpClient Browser { get; }

    protected QuestionBank Bank => App.Services.GetRequiredService<QuestionBank>();

    protected static string Text(IElement? element) =>
        string.Join(' ', element!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    protected string In(int days) => App.Today.AddDays(days).ToString("O", CultureInfo.InvariantCulture);

    protected Task<IHtmlDocument> Home() => Browser.Page("/");

    /// <summary>Submits a form and returns the redirect URL.</summary>
    protected async Task<string> Send(string page, string form, params (string Name, string Value)[] fields)
    {
        using var answer = await Browser.Submit(page, form, fields);
        return answer.Target()!;
    }

    private protected async Task<Student> Start(int days, params (string Name, string Value)[] more)
    {
        Assert.Equal("/", await Send(Plan, ".interview-form", [("date", In(days)), .. more]));
        return await Student.FindLatest(App);
    }

    protected IEnumerable<string> ListDefaultTopics() =>
        Bank.Ranking.Where(entry => entry.Rounds.Contains(RoundKind.Distributed)).Select(entry => entry.Topic);

    /// <summary>Takes the round's topics out of the way, as if they had been checked off yesterday.</summary>
    private protected Task SkipRoundTopics(Student student)
    {
        var ticks = Bank.Ranking.Where(entry => !entry.Rounds.IsEmpty)
            .Select(entry => $"Closed {In(-1)} {entry.Topic}");
        return App.Services.GetRequiredService<FollowedPlans>()
            .UpdateCompleted(student.User, [.. ticks], _ => false, TestContext.Current.CancellationToken);
    }

    /// <summary>Does every sitting of the day's topics, and returns the page that follows.</summary>
    private protected async Task<string> Learn(Student student)
    {
        var url = await Open("Topics");
        while (url != Summary || (await Browser.Page(url)).QuerySelector(".primary:contains('Another')") is not null)
        {
            url = await DoStep(student, url);
        }

        return await Next(url);
    }

    /// <summary>Does a visit's step, and returns the page that follows. A decision works.</summary>
    private protected async Task<string> DoStep(Student student, string url)
    {
        if (url.StartsWith("/explain/", StringComparison.Ordinal))
        {
            return await Browser.CompleteTake(url, Bank.FindSituations(GetTopic(url))!, holds: true);
        }

        if (url.StartsWith("/questions/", StringComparison.Ordinal))
        {
            await student.AnswerCard(url);
        }

        var next = await Next(url);
        Assert.NotEqual(url, next, StringComparer.Ordinal);
        return next;
    }

    /// <summary>Gets the topic of a step's page.</summary>
    protected string GetTopic(string url) => url.StartsWith("/questions/", StringComparison.Ordinal)
        ? Bank.FindAt(url).Topic
        : string.Join('/', url.Split('?')[0].Split('/')[2..4]);

    /// <summary>Does the day's steps from the next one on, and returns the first page whose URL has the text.</summary>
    private protected async Task<string> StudyUntil(Student student, string text)
    {
        var url = await Open();
        while (!url.Contains(text, StringComparison.Ordinal))
        {
            url = await DoStep(student, url);
        }

        return url;
    }

    /// <summary>Takes the 30-question quiz against the clock, and returns the session's URL.</summary>
    protected async Task<string> TakeQuiz(int wrong, int blank = 0)
    {
        var quiz = await Browser.StartQuiz(mode: "exam");
        await (await Student.FindOwner(App, quiz)).TakeExam(quiz, wrong, blank);
        return quiz;
    }

    /// <summary>Opens an item of today's list; without a key, the next one.</summary>
    protected Task<string> Open(string item = "") =>
        Send("/", item.Length == 0 ? ".day form:has(.primary)" : $".day form:has([value='open-{item}'])");

    protected Task<string> Next(string page) => Send(page, "#next-step");

    /// <summary>Presses "That's it for today", and returns the day's end.</summary>
    protected async Task<IHtmlDocument> EndDay()
    {
        await Send("/", "form:has([value=end-day])");
        return await Home();
    }

    /// <summary>Returns today's items, the next one first, each prefixed with its state.</summary>
    protected async Task<string[]> List()
    {
        if ((await Home()).QuerySelector(".day") is not { } day)
        {
            return [];
        }

        var next = day.QuerySelector("form:has(.primary) [value=open-Topics]") is null ? day.Read("h1") : "Your topics";
        var others = day.QuerySelectorAll("ul li")
            .Select(item => $"{(item.HasAttribute("data-done") ? "done" : "later")}: {item.Read("span, button")}");
        return [$"now: {next}", .. others];
    }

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
