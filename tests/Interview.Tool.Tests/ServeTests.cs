using System.Net;
using System.Text.Json;
using Interview.Questions.Tests;
using Interview.Web.Tests.Hosting;

namespace Interview.Tool.Tests;

public sealed class ServeTests(EmptyMachine machine)
{
    private const string Question = "replication/quorum-overlap";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_home_page_has_its_stylesheets_and_scripts_compressed_for_a_year()
    {
        await using var site = await ServedSite.Start(machine, new CookieContainer());

        var files = (await site.Browser.Page("/")).Files();

        Assert.Contains(files, file => file.StartsWith("shared/app.", StringComparison.Ordinal));
        Assert.Contains(files, file => file.StartsWith("_framework/blazor.web.", StringComparison.Ordinal));
        foreach (var file in files.Append("_content/MudBlazor/MudBlazor.min.css?v=1"))
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri($"/{file}", UriKind.Relative));
            request.Headers.AcceptEncoding.ParseAdd("br");
            using var answer = await site.Browser.SendAsync(request, Cancel);
            Assert.Equal((file, HttpStatusCode.OK), (file, answer.StatusCode));
            Assert.Equal((file, "br"), (file, string.Join(' ', answer.Content.Headers.ContentEncoding)));
            Assert.Equal("max-age=31536000, immutable", answer.Headers.CacheControl!.ToString());
        }
    }

    [Fact]
    public async Task A_quiz_and_an_answer_outlive_an_update_of_the_tool()
    {
        var cookies = new CookieContainer();
        string quiz;
        await using (var site = await ServedSite.Start(machine, cookies))
        {
            quiz = await site.Browser.StartQuiz();
            await site.Browser.Answer(Question, ("answer", "0"));
        }

        await machine.Uninstall();
        await machine.Install();

        await using var updated = await ServedSite.Start(machine, cookies);
        var data = await updated.Browser.GetStringAsync(new Uri("/account/data.json", UriKind.Relative), Cancel);
        var answer = Assert.Single(JsonElement.Parse(data).GetProperty("answers").EnumerateArray());
        Assert.Equal(Question, answer.GetProperty("questionId").GetString());
        await updated.Browser.Page(quiz);
    }

    [Fact]
    public async Task It_shows_the_questions_of_a_folder_and_says_where_the_answers_are()
    {
        using var bank = new ContentFolder().Write("questions/replication/overlap.md", Samples.SingleChoice);
        var answers = Path.Combine(machine.WorkFolder, "own.db");

        await using var site = await ServedSite.Start(
            machine,
            new CookieContainer(),
            "--content", bank.Path, "--ConnectionStrings:Interview", "Data Source=own.db");

        await site.Browser.Page("/questions/replication/overlap");
        await site.Browser.Page($"/questions/{Question}", HttpStatusCode.NotFound);
        Assert.Contains($"Storing data in {answers}.", site.Lines);
        Assert.True(File.Exists(answers));
    }

    [Fact]
    public async Task A_word_that_is_no_setting_is_named()
    {
        var ended = await machine.Interview(machine.WorkFolder, "serve", "questions");

        Assert.Equal(
            new Ended(1, "",
                "\"questions\" isn't a setting. Write settings as --urls http://localhost:5090.\n"), ended);
    }
}
