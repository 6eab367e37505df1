using Interview.Web.Tests.Hosting;

namespace Interview.Web.JourneyTests;

public sealed class QuizJourneyTests(App app)
{
    private const string Quiz = "distributed-systems-30";

    [Fact]
    public async Task A_visitor_takes_the_quiz_and_finds_the_score_on_the_result_and_on_Progress()
    {
        int[] misses = [2, 9, 10];
        var browser = app.CreateClient();
        var url = await browser.StartQuiz(Quiz, mode: "exam");
        await browser.Page(url);

        await using (var screen = await QuizScreen.Open(app, url.Split('/')[^1]))
        {
            foreach (var (index, question) in TestContent.Bank.FindQuiz(Quiz)!.Questions.Index())
            {
                await screen.Answer(question, isRight: !misses.Contains(index + 1));
            }

            await screen.Submit();
        }

        Assert.Equal("27 of 30", (await browser.Page($"{url}/result")).Read("h1"));
        Assert.Contains(
            "One stale copy makes a read stale",
            (await browser.Page($"{url}/review/10")).Read("main"),
            StringComparison.Ordinal);
        Assert.Equal("27 of 30", (await browser.Page("/progress")).Read(".score-row .figure"));
    }
}
