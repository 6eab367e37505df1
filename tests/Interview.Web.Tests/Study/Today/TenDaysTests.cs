using Interview.Architecture.Tests;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;

namespace Interview.Web.Tests.Study.Today;

/// <summary>Ten days up to an interview, using only the list's button and its bar. Services answer sessions.</summary>
[Trait("Category", "Slow")]
public sealed class TenDaysTests(AppWithClock app) : PlanTest(app)
{
    private const int MissedDay = 5;

    private readonly List<string?> _items = [];
    private Student _student = null!;
    private int _examMistakes;

    [Theory, InlineData(true), InlineData(false)]
    public async Task With_a_missed_day_every_day_has_an_interview_and_ends(bool isStrong)
    {
        _student = await Start(10, ("round", "Design"));
        _student.RemembersAnswers = true;
        _student.Misses = number => isStrong ? number % 10 == 0 : number % 3 > 0;
        _examMistakes = isStrong ? 3 : 20;

        var mornings = new List<string>();
        for (var day = 1; day <= 10; day++)
        {
            mornings.Add(day == MissedDay ? "" : await CompleteDay());
            App.Pass(1);
        }

        var solid = (await Browser.Page("/progress")).QuerySelectorAll(".topic-list li [data-standing=Solid]");
        Assert.Equal(isStrong, solid.Length > 20);
        Assert.Equal(9, _items.Count(item => item == "Interview"));
        Assert.Contains("Drill", _items, StringComparer.Ordinal);
        Assert.Contains("GuidedDesign", _items, StringComparer.Ordinal);
        Assert.Contains("Read a design", mornings[0], StringComparison.Ordinal);
        Assert.Contains("Good to see you. 5 days left", mornings[5], StringComparison.Ordinal);
        Assert.Equal("Your interview is today", await ReadHeading());
        Assert.Contains("Exam", _items, StringComparer.Ordinal);
        Assert.Contains("TimedDesign", _items, StringComparer.Ordinal);
        Assert.Contains("In your mock, ", string.Concat(mornings), StringComparison.Ordinal);
    }

    private async Task<string> ReadHeading() => Text((await Home()).QuerySelector("h1"));

    /// <summary>Completes a day's items, and returns the text that the page showed at the start.</summary>
    private async Task<string> CompleteDay()
    {
        var morning = await Home();
        _items.AddRange(morning.QuerySelectorAll(".day [name=item]").Select(item => item.GetAttribute("value")));
        var url = await Open();
        while (url != "/")
        {
            var next = await CompletePage(url);
            Assert.NotEqual(url, next, StringComparer.Ordinal);
            url = next;
        }

        Assert.Matches(@"^(Day \d is done|Your interview is tomorrow)$", await ReadHeading());
        return Text(morning.QuerySelector("main"));
    }

    /// <summary>Does what a page asks for, and returns the URL that it leads to.</summary>
    private async Task<string> CompletePage(string url)
    {
        var path = url.Split('?', '#')[0];
        switch (path.Split('/')[1..])
        {
            case ["quiz", "practice", _]:
                await _student.Practice(path);
                return await Next($"{path}/result");
            case ["quiz", "exam"]:
                await _student.TakeExam(await Send(url, "form.ways"), _examMistakes);
                return (await Home()).QuerySelector(".end") is not null ? "/" : await Open();
            case ["mock", "sessions", _]:
                await Browser.Step(await Browser.SkipTo(path, "estimate-1"), "end", ("text", "0"));
                return await Next($"{path}/report");
            case ["speak", "guide", ..]:
                await Browser.CompleteInterview(url, ShippedContent.Bank, _student.Knows);
                return await Send(url, "[formaction='/today/open']");
            case ["speak", ..]:
                return await Speak(url);
            case ["code", _]:
                await _student.Solve(path);
                break;
            case ["questions", ..]:
                await _student.AnswerCard(path);
                break;
        }

        return await Next(url);
    }

    private async Task<string> Speak(string url)
    {
        var page = await Say(url);
        Assert.Contains("points", Text(page.QuerySelector(".verdict")), StringComparison.Ordinal);
        var isGuidedDesign = page.QuerySelectorAll(".day-bar p span")
            .Any(title => Text(title).StartsWith("Design ", StringComparison.Ordinal));
        if (isGuidedDesign && page.QuerySelector("a:contains('Next stage')") is { } nextStage)
        {
            return nextStage.GetAttribute("href")!;
        }

        return await Next(url);
    }
}
