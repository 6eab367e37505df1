using System.Globalization;
using AngleSharp.Dom;
using Interview.Architecture.Tests;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Study.Explain;
using Interview.Web.Tests.Study.Progress;

namespace Interview.Web.Tests.Study.Today;

/// <summary>Ten days up to an interview, using only the list's button and its bar. Services answer sessions.</summary>
[Trait("Category", "Slow")]
public sealed class TenDaysTests(AppWithClock app) : PlanTest(app)
{
    private const int MissedDay = 5;

    private readonly List<string?> _items = [];
    private readonly ScoreTally _tally = new();
    private Student _student = null!;
    private int _examMistakes;

    private DateTimeOffset Now => App.Clock.GetUtcNow();

    [Theory, InlineData(true), InlineData(false)]
    public async Task With_a_missed_day_every_day_has_takes_and_ends(bool isStrong)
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

        var progress = await Browser.Page("/progress");
        var solid = progress.QuerySelectorAll(".subject .cells [data-standing=Solid]");
        Assert.Equal(isStrong, solid.Length > 20);
        Assert.Equal(9, _items.Count(item => item == "Explain"));
        Assert.Contains("Drill", _items, StringComparer.Ordinal);
        Assert.Contains("GuidedDesign", _items, StringComparer.Ordinal);
        Assert.Contains("Read a design", mornings[0], StringComparison.Ordinal);
        Assert.Contains("Good to see you. 5 days left", mornings[5], StringComparison.Ordinal);
        Assert.Equal("Your interview is today", await ReadHeading());
        Assert.Contains("Exam", _items, StringComparer.Ordinal);
        Assert.Contains("TimedDesign", _items, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("improving", 0.3, 0.85, 7)]
    [InlineData("strong", 0.9, 0.9, 3)]
    [InlineData("guesser", 0.25, 0.25, 22)]
    public async Task Every_evening_the_days_end_and_Progress_match_a_tally(
        string learner, double firstChance, double lastChance, int examMistakes)
    {
        var random = new Random(1);
        _student = await Start(10);
        _student.OnAnswer = (question, isCorrect, exam) =>
            _tally.Add(question, isCorrect, Now, App.Today, exam is null ? null : ("Exam", exam.Id));
        _examMistakes = examMistakes;
        var wasToldOfRise = false;

        for (var day = 0; day < 10; day++, App.Pass(1))
        {
            var chance = firstChance + ((lastChance - firstChance) * day / 9);
            _student.Misses = _ => random.NextDouble() >= chance;
            await CompleteDay();
            var evening = await Home();
            var progress = await Browser.Page("/progress");

            _tally.AssertMatches(progress);
            AssertDayEnd(evening);
            wasToldOfRise |= (Text(evening.Body) + Text(progress.Body)).Contains("up from", StringComparison.Ordinal);
        }

        Assert.Equal(learner == "improving", wasToldOfRise);
    }

    private void AssertDayEnd(IParentNode evening)
    {
        var rows = _tally.Rows.FindAll(row => row.Day == App.Today);
        var tests = rows.FindAll(row => row.Kind is "Exam" or "Mock");
        var lead = tests.Count > 0 ? [tests.MinBy(row => row.Kind, StringComparer.Ordinal)] : rows;
        var mistakes = rows.Sum(row => row.Total - row.Correct);
        var expected = $"{lead.Sum(row => row.Correct)} of {lead.Sum(row => row.Total)}";
        Assert.Equal(expected, evening.QuerySelector(".day-end .score") is { } score ? Text(score) : "0 of 0");
        var review = evening.QuerySelector(".day-end a:contains('Review my')");
        Assert.Equal($"{mistakes}", review is null ? "0" : Text(review).Split(' ')[2]);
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
            case ["quiz", "exam"]:
                await _student.TakeExam(await Send(url, "form.ways"), _examMistakes);
                return (await Home()).QuerySelector(".day-end") is not null ? "/" : await Open();
            case ["mock", "sessions", _]:
                await Browser.Step(await Browser.SkipTo(path, "estimate-1"), "end", ("text", "0"));
                var total = (await Browser.Page($"{path}/report")).Read(".checked .score").Split(' ')[^1];
                _tally.AddRow(App.Today, "Mock", correct: 0, int.Parse(total, CultureInfo.InvariantCulture));
                Assert.Contains("In your mock, ", (await Home()).Read(".day"), StringComparison.Ordinal);
                return await Next($"{path}/report");
            case ["explain", var subject, var name]:
                var situations = ShippedContent.Bank.FindSituations($"{subject}/{name}")!;
                var result = await Browser.CompleteTake(url, situations, holds: ++_tally.Takes % 10 != 0);
                return await Send(result, "[formaction='/today/open']", ("item", "Explain"));
            case ["speak", ..]:
                return await Speak(url);
            case ["code", _]:
                await _student.Solve(path);
                _tally.AddRow(App.Today, "Code");
                break;
            case ["questions", ..]:
                await _student.AnswerCard(url);
                break;
        }

        return await Next(url);
    }

    private async Task<string> Speak(string url)
    {
        var page = await Say(url);
        Assert.Contains("points", Text(page.QuerySelector(".verdict")), StringComparison.Ordinal);
        if (page.QuerySelector("a:contains('Next step')") is { } nextStep)
        {
            return nextStep.GetAttribute("href")!;
        }

        return await Next(url);
    }
}
