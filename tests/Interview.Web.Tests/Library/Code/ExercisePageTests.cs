using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Code;

/// <summary>An exercise in a browser without scripts.</summary>
public sealed class ExercisePageTests(App app) : IClassFixture<App>
{
    private const string Address = "/code/blocking-queue";

    private readonly HttpClient _browser = app.CreateClient();

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    private CodeQuestion Exercise => Bank.FindExercise("blocking-queue")!;

    [Fact]
    public async Task It_opens_with_the_task_the_start_and_the_check_but_without_the_answer_or_a_circuit()
    {
        var page = await _browser.Page(Address);

        Assert.Equal((Exercise.Title, Exercise.Start), (Text(page, "h1"), CodeIn(page)));
        Assert.Contains("def check():", Text(page, ".code-listing"), StringComparison.Ordinal);
        Assert.Contains("three producers", Text(page, ".code-cases li"), StringComparison.Ordinal);
        Assert.DoesNotContain("not_full", page.Source.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
        await _browser.Page("/code/no-such-thing", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_named_mistake_gets_its_run_on_the_learner_s_lines_its_name_and_a_hint()
    {
        var mistake = Exercise.Mistakes[0];

        var page = await Judge(mistake.Code.Replace("changed", "bell", StringComparison.Ordinal));

        Assert.Equal("Broken", Text(page, ".code-head .code-mark"));
        Assert.Contains("self.bell.wait()", Text(page, "code-run"), StringComparison.Ordinal);
        Assert.NotEmpty(page.QuerySelectorAll("code-run details li"));
        Assert.Equal(
            [mistake.Title, "Hints"], page.QuerySelectorAll(".code-notes h2").Select(element => element.TextContent));
        Assert.DoesNotContain("not_full", page.Source.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_scenario_appears_only_once_the_code_holds()
    {
        Assert.Empty((await _browser.Page(Address)).QuerySelectorAll("a.try"));
        Assert.Empty((await Judge(Exercise.Start)).QuerySelectorAll("a.try"));
        Assert.Single((await Judge(Exercise.Solutions[0].Code)).QuerySelectorAll("a.try"));
    }

    [Fact]
    public async Task Another_failure_gets_no_name()
    {
        var page = await Judge(Exercise.Start);

        Assert.Equal("Broken", Text(page, ".code-head .code-mark"));
        Assert.Equal("Hints", Assert.Single(page.QuerySelectorAll(".code-notes h2")).TextContent);
    }

    [Fact]
    public async Task Code_that_holds_gets_what_was_tried_the_model_what_to_say_and_the_next_exercise()
    {
        var page = await Judge(Exercise.Solutions[0].Code);
        var list = await _browser.Page("/code");

        Assert.Equal("No bug found in these cases, in any interleaving.", Text(page, "h1"));
        Assert.Matches("(?s)states, all seen.*three producers.*Other inputs.*Starvation", Text(page, ".code-tried"));
        Assert.Equal(Exercise.Solutions[0].Code.TrimEnd(), Text(page, "#code-side pre"));
        Assert.Contains(Exercise.FollowUp!.Question, Text(page, ".code-notes"), StringComparison.Ordinal);
        Assert.Matches("^/code/(?!blocking)", page.QuerySelector(".code-onward a")!.GetAttribute("href"));
        Assert.Equal(Address, Assert.Single(list.QuerySelectorAll("a:has([data-solved])")).GetAttribute("href"));
    }

    [Fact]
    public async Task The_list_has_every_exercise_and_continues_with_the_one_that_was_tried_last()
    {
        await Judge(Exercise.Start);

        var list = await _browser.Page("/code");

        Assert.Equal(Bank.Exercises.Length, list.QuerySelectorAll(".code-groups li").Length);
        Assert.Matches("^Threads.*\nSystems", string.Join('\n', list.QuerySelectorAll(".code-groups h2")
            .Select(title => title.TextContent.Trim().ReplaceLineEndings(" "))));
        Assert.Equal((Exercise.Title, "Continue"), (Text(list, ".code-onward h2"), Text(list, ".code-onward a")));
        Assert.Equal("1 attempt", Text(list, $".line[href='{Address}'] > span"));
    }

    [Fact]
    public async Task A_refusal_names_its_line_and_the_code_is_still_there_on_the_next_visit()
    {
        const string Code = "\nimport threading\nclass BlockingQueue </textarea><b>\n";

        var page = await Judge(Code.ReplaceLineEndings("\r\n"));
        var next = await _browser.Page(Address);

        Assert.Equal("We can't run line 3.", Text(page, "h1[data-line='3']"));
        Assert.Equal((Code, Code), (CodeIn(page), CodeIn(next)));
        Assert.DoesNotContain("Your attempts", Text(next, "main"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, "Write your code first.")]
    [InlineData(30_000, "The code is longer than 20,480 characters. Shorten it.")]
    public async Task Too_little_or_too_much_is_not_judged_and_stays_in_the_field(int letters, string problem)
    {
        var page = await Judge(new string('x', letters));

        Assert.Equal((problem, letters), (Text(page, "#code-status"), CodeIn(page).Length));
    }

    [Fact]
    public async Task A_link_plays_the_same_run_for_someone_else_and_changes_their_code_only_when_they_ask()
    {
        var code = Exercise.Mistakes[0].Code;
        var judged = await Judge(code);
        var link = new Uri(judged.QuerySelector("#run-link")!.GetAttribute("value")!).PathAndQuery;
        var friend = app.CreateClient();

        var shared = await friend.Page(link);
        var before = await friend.Page(Address);
        using var replaced = await friend.Submit(link, "form:has([value=replace-code])");

        Assert.Equal(Text(judged, "code-run"), Text(shared, "code-run"));
        Assert.Equal(Exercise.Start, CodeIn(before));
        Assert.Equal(code, CodeIn(await friend.Page(replaced.Target()!)));
        Assert.Contains("cut off", Text(await friend.Page(link[..^9]), ".callout"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_code_of_Find_the_bug_fails_without_counting_as_an_attempt()
    {
        var given = (await _browser.Page(Address)).QuerySelector("[data-opens=languages]")!.GetAttribute("data-start")!;

        var page = await Judge(given);

        Assert.Equal("Broken", Text(page, ".code-head .code-mark"));
        Assert.DoesNotContain("Your attempts", Text(page, "main"), StringComparison.Ordinal);
        Assert.All(Bank.Exercises, exercise => Assert.NotEmpty(exercise.Mistakes));
    }

    [Fact]
    public async Task An_attempt_opens_only_for_the_learner_who_made_it()
    {
        var code = Exercise.Mistakes[0].Code.Replace("changed", "bell", StringComparison.Ordinal);
        await Judge(code);
        var first = (await Judge(Exercise.Start)).QuerySelectorAll(".code-more a.line")[^1].GetAttribute("href")!;

        Assert.Equal(code.TrimEnd(), Text(await _browser.Page(first), ".code-verdict pre"));
        Assert.Null((await app.CreateClient().Page(first)).QuerySelector(".code-verdict"));
    }

    [Fact]
    public async Task While_the_queue_is_full_the_page_says_so_and_keeps_the_code()
    {
        var scheduler = app.Services.GetRequiredService<ComputationScheduler>();
        using var gate = new ManualResetEventSlim();
        var test = TestContext.Current.CancellationToken;
        var blocked = new Computation<bool>(cancel => gate.Wait(Timeout.Infinite, cancel));
        var crowd = Enumerable.Range(0, JobQueue.MaxJobs)
            .Select(number => scheduler.Run(new($"{number}"), blocked, test))
            .ToList();

        var page = await Judge("uncached = 1\n");
        gate.Set();
        await Task.WhenAll(crowd);

        Assert.StartsWith("Many people are waiting", Text(page, "#code-status"), StringComparison.Ordinal);
        Assert.Equal("uncached = 1\n", CodeIn(page));
    }

    private static string Text(IParentNode page, string selector) => page.QuerySelector(selector)!.TextContent.Trim();

    private static string CodeIn(IHtmlDocument page) => page.QuerySelector("textarea")!.TextContent;

    private async Task<IHtmlDocument> Judge(string code)
    {
        using var answer = await _browser.Submit(Address, "form.code-sheet", ("code", code));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Page();
    }
}
