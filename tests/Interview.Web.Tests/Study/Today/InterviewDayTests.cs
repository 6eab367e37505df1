using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Practice.Choosing;
using Interview.Web.Library.Search;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class InterviewDayTests(AppWithClock app) : PlanTest(app)
{
    private const string Debrief = "form.debrief";

    [Fact]
    public async Task On_the_day_home_is_the_sheet_with_what_is_still_open()
    {
        var student = await Start(2);
        student.Misses = _ => true;
        await TakeQuiz(wrong: 20);
        await student.AnswerCard("/questions/replication/quorum-two-down");

        App.Pass(2);

        var home = await Home();
        Assert.Equal("Your interview is today", Text(home.QuerySelector("h1")));
        Assert.Equal(
            ["Your answer, in five steps", "Ten numbers", "Say", "Your misconceptions", "Still open", "Your notes"],
            home.QuerySelectorAll(".sheet h2").Select(Text));
        Assert.Equal(10, home.QuerySelectorAll(".sheet tbody tr").Length);
        var warmUp = await student.GetSession(await Send("/", "form:has([value=warm-up])"));
        Assert.Equal(Wish.Cram, warmUp.Wishes!.Wish);
    }

    [Fact]
    public async Task What_they_asked_becomes_own_questions_that_open_the_next_round()
    {
        const string Marked = "# Why *not* [a](javascript:x) <b>'cache': {= 1}? 🙂";
        await SkipRoundTopics(await Start(1));
        App.Pass(3);
        Assert.Equal("How did it go?", Text((await Home()).QuerySelector("h1")));

        await Send(
            "/", Debrief, ("asked", $"- Design a rate limiter\r\n\r\n{Marked}"), ("date", In(6)), ("then", "plan"));

        var list = await List();
        Assert.Equal(["now: Design a rate limiter", $"later: {Marked}"], list[..2]);
        Assert.Equal("Today, day 1 of 6", Text((await Home()).QuerySelector(".day header span")));
        var said = await Say(await Open());
        Assert.NotNull(said.QuerySelector(".comparison a[href='/designs/rate-limiter']"));
        Assert.Equal(Marked, Text((await Browser.Page(await Open())).QuerySelector(".prompt")));
        Assert.Contains("done: Design a rate limiter", await List());
    }

    [Fact]
    public async Task Without_a_next_round_topics_come_back_or_pause()
    {
        var student = await Start(2);
        await Learn(student);
        App.Pass(5);

        await Send("/", Debrief, ("went", "well"), ("then", "pause"));

        var paused = await Home();
        Assert.Equal("Your plan is paused", Text(paused.QuerySelector("h1")));
        await Send("/", ".paused form");
        Assert.Equal(["now: Your topics"], await List());
        Assert.Equal(["It's back today"], (await Home()).QuerySelectorAll(".day ol small").Select(Text).ToHashSet());
    }

    [Theory]
    [InlineData(1, "plan", "from tomorrow on")]
    [InlineData(31, "review", "up to 30 questions")]
    public async Task A_debrief_that_cannot_be_used_keeps_its_text_and_says_why(int lines, string then, string allowed)
    {
        var before = await App.Count("own_questions");
        var asked = string.Join('\n', Enumerable.Range(0, lines).Select(line => $"Why {line}?"));

        using var response = await Browser.Submit(
            "/interview-day/after", Debrief, ("went", "well"), ("asked", asked), ("then", then));

        var page = await response.Page();
        Assert.Contains(allowed, Text(page.QuerySelector(".callout")), StringComparison.Ordinal);
        Assert.Equal(asked, page.QuerySelector<IHtmlTextAreaElement>("#asked")!.Value);
        Assert.Equal("well", page.QuerySelector("[name=went][checked]")!.GetAttribute("value"));
        Assert.Equal(before, await App.Count("own_questions"));
    }

    [Fact]
    public async Task A_debrief_is_saved_even_if_home_no_longer_asks_for_it()
    {
        await Start(5);
        var before = await App.Count("own_questions");

        using var response = await Browser.SubmitEarlierForm("/", "debrief", ("asked", "Why?"), ("then", "review"));

        Assert.Equal(before + 1, await App.Count("own_questions"));
    }

    [Theory]
    [InlineData("redis", "redis")]
    [InlineData("Kafka", "kafka")]
    [InlineData("postgres", "postgresql")]
    [InlineData("SQL vs NoSQL", "sql-or-nosql")]
    [InlineData("websocket vs polling", "websocket-sse-or-polling")]
    [InlineData("latency numbers", "numbers-to-know")]
    [InlineData("bloom filter", "bloom-filters")]
    public async Task What_candidates_look_up_comes_first_with_its_questions_runs_and_designs(string words, string slug)
    {
        App.Services.GetRequiredService<BankSearch>().Build();

        var found = await Browser.Page($"/search?q={Uri.EscapeDataString(words)}");

        Assert.Equal($"/lookup/{slug}", found.QuerySelector(".data-list td > a")!.GetAttribute("href")!.Split('#')[0]);
        var page = await Browser.Page($"/lookup/{slug}");
        Assert.All(page.QuerySelectorAll(".lists .card"), list => Assert.NotNull(list.QuerySelector("a")));
    }

    [Fact]
    public async Task The_steps_are_those_of_a_real_interview()
    {
        var steps = (await Browser.Page("/interview-day")).QuerySelectorAll(".sheet ol span");

        Assert.Equal(
            ["Clarify", "Estimate", "High-level design", "Deep dive", "Failures and follow-ups"], steps.Select(Text));
    }

    [Fact]
    public async Task Each_quote_is_labeled_with_its_topic()
    {
        var quotes = (await Browser.Page("/interview-day")).QuerySelectorAll(".quote");

        Assert.Equal("The shape of an answer", Text(quotes[0].QuerySelector("b")));
        Assert.Contains("One thing has to work", Text(quotes[0]), StringComparison.Ordinal);
        Assert.Distinct(quotes.Select(quote => Text(quote.QuerySelector("b"))));
    }
}
