using System.Text.Json;
using Interview.Questions.Kinds.Open;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Progress;

public sealed class ProgressPageTests(AppWithClock app) : PlanTest(app)
{
    private const string Guide = "/guides/messaging/idempotency-key";
    private const string RetriesQuestion = "messaging/retries-after-an-outage";

    [Fact]
    public async Task Only_an_exam_that_clearly_beats_one_on_the_same_round_is_a_rise()
    {
        var student = await Start(20);
        await student.TakeExam(await Browser.StartQuiz(MainQuiz.Slug, "exam"), wrong: 30);

        Assert.Null(await ReadRise(wrong: 15));
        Assert.Null(await ReadRise(wrong: 12));
        Assert.Equal("Up from 18", await ReadRise(wrong: 0));
        await TakeExam(student, wrong: 30);
        await Start(20, ("round", "Concurrency"));
        Assert.Null(await ReadRise(wrong: 0));

        async Task<string?> ReadRise(int wrong)
        {
            var exam = await Send("/quiz/exam", "form.ways");
            await student.TakeExam(exam, wrong);
            var lead = (await Browser.Page($"{exam}/result")).Read(".result-head .lead");
            return lead.StartsWith("Up from", StringComparison.Ordinal) ? lead.Split('.')[0] : null;
        }
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Every_number_can_be_counted_after_a_quiz_that_was_ended_at_question_six(bool hasPlan)
    {
        if (hasPlan)
        {
            await Start(10);
        }

        await TakeQuiz(wrong: 2, blank: 25);

        var page = await Browser.Page("/progress");
        page.AssertAgreesWithItself();
        var expected = Bank.FindQuiz(MainQuiz.Slug)!.Questions.Take(5)
            .Select((question, index) => $"{question.Topic} {(index < 2 ? "Shaky" : "Started")}");
        var standings = page.ReadStandings();
        Assert.Equivalent(
            expected.ToList(),
            standings.Where(topic => topic.Value != "New").Select(topic => $"{topic.Key} {topic.Value}").ToList(),
            strict: true);
        Assert.Equal(hasPlan ? ListDefaultTopics().Count() : 5, standings.Count);
        Assert.Equal("0 solid, 3 started", page.Read(".standings"));
        Assert.Equal(5, page.QuerySelectorAll("#subjects .marks i").Length);
        Assert.Equal(("3 of 30", "2 wrong, 25 blank"), (page.Read(".score-row .figure"), page.Read(".score-row .end")));
    }

    [Fact]
    public async Task An_old_days_row_opens_its_mistakes()
    {
        await Browser.Answer(RetriesQuestion, ("help", "reveal"));
        App.Pass(5);

        var link = (await Browser.Page("/progress")).QuerySelector(".tries a")!;

        var mistake = await Browser.Page(link.GetAttribute("href")!);
        Assert.Equal("5 days ago, you asked for the answer", Text(mistake.QuerySelector("#question-heading")));
    }

    [Fact]
    public async Task Earlier_days_are_on_the_next_page_and_the_chart_stays()
    {
        for (var day = 0; day < 16; day++, App.Pass(1))
        {
            await Browser.Answer(RetriesQuestion, ("help", "reveal"));
        }

        var latest = await Browser.Page("/progress");
        var earlier = await Browser.Page(latest.QuerySelector("a[rel=next]")!.GetAttribute("href")!);

        Assert.Equal(14, latest.QuerySelectorAll(".tries a").Length);
        Assert.Equal(2, earlier.QuerySelectorAll(".tries a").Length);
        Assert.Null(earlier.QuerySelector("a[rel=next]"));
        Assert.Equal(16, earlier.QuerySelectorAll(".score-chart li").Length);
    }

    [Theory]
    [InlineData("", "Exam Quiz Questions")]
    [InlineData("kind=questions", "Questions")]
    [InlineData("quiz=exam", "Exam")]
    [InlineData("before=0001-01-01", "")]
    [InlineData("before=soon&kind=any", "Exam Quiz Questions")]
    public async Task The_address_filters_the_rows(string query, string kinds)
    {
        var student = await Start(10);
        await Browser.Answer(RetriesQuestion, ("help", "reveal"));
        App.Pass(1);
        await student.TakeExam(await Browser.StartQuiz(MainQuiz.Slug, "exam"), wrong: 20);
        await TakeExam(student, wrong: 10);

        var rows = (await Browser.Page($"/progress?{query}")).QuerySelectorAll(".score-row");

        Assert.Equal(kinds, string.Join(' ', rows.Select(row => row.GetAttribute("data-kind"))));
    }

    [Fact]
    public async Task A_self_check_is_neither_missed_nor_in_a_row()
    {
        var question = Bank.Questions.First(question => question is OpenQuestion);
        await Say($"/questions/{question.Id}");

        var list = await Browser.Page("/questions?status=selfchecked");

        Assert.Empty((await Browser.Page("/questions?status=missed")).QuerySelectorAll(".question-row"));
        Assert.Equal("Self-checked", list.QuerySelector(".status-mark")!.GetAttribute("aria-label"));
        Assert.Empty((await Browser.Page("/progress")).QuerySelectorAll(".score-row"));
    }

    [Fact]
    public async Task The_download_has_the_rows()
    {
        await TakeExam(await Start(10), wrong: 7);

        var json = await Browser.GetStringAsync(
            new Uri("/account/data.json", UriKind.Relative), TestContext.Current.CancellationToken);

        var row = Assert.Single(JsonElement.Parse(json).GetProperty("scores").EnumerateArray());
        Assert.Equal(
            [In(0), "Exam", "Distributed systems in depth, senior", "23", "30", ""],
            row.EnumerateObject().Select(member => member.Value.ToString()));
    }

    [Fact]
    public async Task A_topic_shows_its_standing_and_its_mistake()
    {
        Assert.Equal("New", Text((await Browser.Page(Guide)).QuerySelector(".topic-header .standing")));

        await Browser.Answer(RetriesQuestion, ("help", "reveal"));

        var page = await Browser.Page(Guide);
        Assert.Equal("Shaky", Text(page.QuerySelector(".topic-header .standing")));
        Assert.NotNull(page.QuerySelector($"[data-status=Missed] + div a[href^='/questions/{RetriesQuestion}?']"));
    }

    [Fact]
    public async Task The_second_day_reads_a_lookup()
    {
        await Learn(await Start(20, ("round", "Design")));
        App.Pass(1);

        var lookup = await Open("Lookup");
        await Next(lookup);

        Assert.Equal("/lookup/redis", lookup);
        Assert.Equal("Read: Redis Done", (await Home()).Read(".day [data-done]:contains('Redis')"));
    }

    private async Task TakeExam(Student student, int wrong) =>
        await student.TakeExam(await Send("/quiz/exam", "form.ways"), wrong);
}
